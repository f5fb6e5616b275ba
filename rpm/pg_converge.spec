# pg_converge for the servers of the PostgreSQL project's RPM repository, with the names and
# paths of that repository.  "make rpm" builds it; so does, with the source in SOURCES,
#
#   rpmbuild -ba --define 'pgmajorversion 18' --define 'extversion X.Y.Z' pg_converge.spec
#
# There is no llvmjit subpackage, because the Makefile creates no bitcode: the library's functions
# are too large for the server's JIT compiler to inline.

%global sname pg_converge

# "--with own_gcc" takes a GCC 16 from the PATH, where the package gcc is older.
%bcond_with own_gcc

%{!?pgmajorversion:%{error:define pgmajorversion, the major version of PostgreSQL}}
%{!?extversion:%{error:define extversion, the default_version of pg_converge.control}}
%{!?pginstdir:%global pginstdir /usr/pgsql-%{pgmajorversion}}
%{!?pg_config:%global pg_config %{pginstdir}/bin/pg_config}

# The examples stay as they are, and their interpreters are not required.
%global __requires_exclude_from ^%{_docdir}/
%global __brp_mangle_shebangs_exclude_from ^%{_docdir}/

Name:		%{sname}_%{pgmajorversion}
Version:	%{extversion}
Release:	1%{?dist}
Summary:	Asynchronous multi-master replication for PostgreSQL %{pgmajorversion}
License:	PostgreSQL
Source0:	%{sname}-%{version}.tar.gz

BuildRequires:	gawk make
%if %{without own_gcc}
BuildRequires:	gcc >= 16
%endif
BuildRequires:	libzstd-devel xxhash-devel
BuildRequires:	postgresql%{pgmajorversion}-devel
Requires:	postgresql%{pgmajorversion}-server

%description
pg_converge turns ordinary PostgreSQL databases into replicas of each other
that all accept writes, even while they are disconnected. Conflicts are
resolved inside the database, column by column or with CRDTs, so all nodes
end up with the same rows.

%prep
%setup -q -n %{sname}-%{version}

%build
%{__make} %{?_smp_mflags} PG_CONFIG=%{pg_config}

%install
# The folders are named, so that the layout is the same with the pg_config of another distribution.
%{__make} install PG_CONFIG=%{pg_config} DESTDIR=%{buildroot} pkglibdir=%{pginstdir}/lib datadir=%{pginstdir}/share
tools/package_files.sh %{buildroot}%{_docdir}/%{name} %{buildroot}%{pginstdir}/bin

%files
%license LICENSE
%doc %{_docdir}/%{name}
%{pginstdir}/bin/%{sname}_assess
%{pginstdir}/lib/%{sname}.so
%{pginstdir}/share/extension/%{sname}.control
%{pginstdir}/share/extension/%{sname}--*.sql
