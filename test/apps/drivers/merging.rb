# Reads, changes and saves a row through Active Record; see types/clients.pl.
require 'active_record'

ActiveRecord::Base.establish_connection(adapter: 'postgresql')
id, word = ARGV
%w[ours plain].each do |table|
  model = Class.new(ActiveRecord::Base) { self.table_name = table }

  # Active Record looks up domains before arrays, and so knows no domain over an array.
  %i[tags steps].each { |name| model.attribute name, :text, array: true } if table == 'ours'
  card = model.find(id)
  puts "#{table} #{card.attributes.except('_converge').inspect} #{card.done?}"
  next unless word

  card.increment!(:votes)
  card.done ||= word == 'one'
  card.tags = card.tags - [word] + ["new #{word}"]
  card.steps << 'stir'
  card.meta[word] = true
  card.body = card.body.sub(word, word.upcase)
  card.save!
end
