var xr,He,uc,qp,eo,lc,fc,dc,zl,br,Ls,mc,Gl,Vl,Ul,Fp,yr={},vr=[],Dp=/acit|ex(?:s|g|n|p|$)|rph|grid|ows|mnc|ntw|ine[ch]|zoo|^ord|itera/i,Sr=Array.isArray;function Ln(e,t){for(var n in t)e[n]=t[n];return e}
function Jl(e){e&&e.parentNode&&e.parentNode.removeChild(e)}function Ql(e,t,n){var o,s,r,a={};for(r in t)r=="key"?o=t[r]:r=="ref"?s=t[r]:a[r]=t[r];if(arguments.length>2&&(a.children=arguments.length>3?
xr.call(arguments,2):n),typeof e=="function"&&e.defaultProps!=null)for(r in e.defaultProps)a[r]===void 0&&(a[r]=e.defaultProps[r]);return _r(e,a,o,s,null)}function _r(e,t,n,o,s){var r={type:e,props:t,
key:n,ref:o,__k:null,__:null,__b:0,__e:null,__c:null,constructor:void 0,__v:s??++uc,__i:-1,__u:0};return s==null&&He.vnode!=null&&He.vnode(r),r}function Tr(e){return e.children}function wr(e,t){this.props=e,this.context=t}function wo(e,t){if(t==null)return e.__?wo(e.__,e.__i+1):null;for(var n;t<e.__k.length;t++)if((n=e.__k[t])!=null&&n.__e!=null)
return n.__e;return typeof e.type=="function"?wo(e):null}function Ip(e){if(e.__P&&e.__d){var t=e.__v,n=t.__e,o=[],s=[],r=Ln({},t);r.__v=t.__v+1,He.vnode&&He.vnode(r),Kl(e.__P,r,t,e.__n,e.__P.namespaceURI,
32&t.__u?[n]:null,o,n??wo(t),!!(32&t.__u),s),r.__v=t.__v,r.__.__k[r.__i]=r,bc(o,r,s),t.__e=t.__=null,r.__e!=n&&pc(r)}}function pc(e){if((e=e.__)!=null&&e.__c!=null)return e.__e=e.__c.base=null,e.__k.some(
function(t){if(t!=null&&t.__e!=null)return e.__e=e.__c.base=t.__e}),pc(e)}function ac(e){(!e.__d&&(e.__d=!0)&&eo.push(e)&&!kr.__r++||lc!=He.debounceRendering)&&((lc=He.debounceRendering)||fc)(kr)}function kr(){
try{for(var e,t=1;eo.length;)eo.length>t&&eo.sort(dc),e=eo.shift(),t=eo.length,Ip(e)}finally{eo.length=kr.__r=0}}function hc(e,t,n,o,s,r,a,i,c,f,m){var h,p,b,y,v,M,N=o&&o.__k||vr,k=t.length;for(c=Wp(n,
t,N,c,k),h=0;h<k;h++)(b=n.__k[h])!=null&&(p=b.__i!=-1&&N[b.__i]||yr,b.__i=h,M=Kl(e,b,p,s,r,a,i,c,f,m),y=b.__e,b.ref&&p.ref!=b.ref&&(p.ref&&Yl(p.ref,null,b),m.push(b.ref,b.__c||y,b)),v==null&&y!=null&&
(v=y),4&b.__u?(c=$c(b,c,e),p.__e&&(p.__e=null)):typeof b.type=="function"&&M!==void 0?c=M:y&&(c=y.nextSibling),b.__u&=-7);return n.__e=v,c}function Wp(e,t,n,o,s){var r,a,i,c,f,m=n.length,h=m,p=0;for(e.
__k=new Array(s),r=0;r<s;r++)(a=t[r])!=null&&typeof a!="boolean"&&typeof a!="function"?(typeof a=="string"||typeof a=="number"||typeof a=="bigint"||a.constructor==String?a=e.__k[r]=_r(null,a,null,null,
null):Sr(a)?a=e.__k[r]=_r(Tr,{children:a},null,null,null):a.constructor===void 0&&a.__b>0?a=e.__k[r]=_r(a.type,a.props,a.key,a.ref?a.ref:null,a.__v):e.__k[r]=a,c=r+p,a.__=e,a.__b=e.__b+1,i=null,(f=a.__i=
Bp(a,n,c,h))!=-1&&(h--,(i=n[f])&&(i.__u|=2)),i==null||i.__v==null?(f==-1&&(s>m?p--:s<m&&p++),typeof a.type!="function"&&(a.__u|=4)):f!=c&&(f==c-1?p--:f==c+1?p++:(f>c?p--:p++,a.__u|=4))):e.__k[r]=null;
if(h)for(r=0;r<m;r++)(i=n[r])!=null&&(2&i.__u)==0&&(i.__e==o&&(o=wo(i)),wc(i,i));return o}function $c(e,t,n){var o,s;if(typeof e.type=="function"){for(o=e.__k,s=0;o&&s<o.length;s++)o[s]&&(o[s].__=e,t=
$c(o[s],t,n));return t}e.__e!=t&&(t&&e.type&&!t.parentNode&&(t=wo(e)),t=n.insertBefore(e.__e,t||null));do t=t&&t.nextSibling;while(t!=null&&t.nodeType==8);return t}function Bp(e,t,n,o){var s,r,a,i=e.key,c=e.type,f=t[n],m=f!=null&&(2&f.__u)==0;if(f===null&&i==null||m&&i==f.key&&c==f.type)return n;if(o>(m?1:0)){for(s=n-1,r=n+1;s>=0||r<t.length;)if((f=t[a=s>=0?s--:
r++])!=null&&(2&f.__u)==0&&i==f.key&&c==f.type)return a}return-1}function ic(e,t,n){t[0]=="-"?e.setProperty(t,n??""):e[t]=n==null?"":typeof n!="number"||Dp.test(t)?n:n+"px"}function gr(e,t,n,o,s){var r,
a;e:if(t=="style")if(typeof n=="string")e.style.cssText=n;else{if(typeof o=="string"&&(e.style.cssText=o=""),o)for(t in o)n&&t in n||ic(e.style,t,"");if(n)for(t in n)o&&n[t]==o[t]||ic(e.style,t,n[t])}else if(t[0]==
"o"&&t[1]=="n")r=t!=(t=t.replace(mc,"$1")),a=t.toLowerCase(),t=a in e||t=="onFocusOut"||t=="onFocusIn"?a.slice(2):t.slice(2),e.l||(e.l={}),e.l[t+r]=n,n?o?n[Ls]=o[Ls]:(n[Ls]=Gl,e.addEventListener(t,r?Ul:
Vl,r)):e.removeEventListener(t,r?Ul:Vl,r);else{if(s=="http://www.w3.org/2000/svg")t=t.replace(/xlink(H|:h)/,"h").replace(/sName$/,"s");else if(t!="width"&&t!="height"&&t!="href"&&t!="list"&&t!="form"&&
t!="tabIndex"&&t!="download"&&t!="rowSpan"&&t!="colSpan"&&t!="role"&&t!="popover"&&t in e)try{e[t]=n??"";break e}catch{}typeof n=="function"||(n==null||n===!1&&t[4]!="-"?e.removeAttribute(t):e.setAttribute(
t,t=="popover"&&n==1?"":n))}}function cc(e){return function(t){if(this.l){var n=this.l[t.type+e];if(t[br]==null)t[br]=Gl++;else if(t[br]<n[Ls])return;return n(He.event?He.event(t):t)}}}function Kl(e,t,n,o,s,r,a,i,c,f){
var m,h,p,b,y,v,M,N,k,C,P,G,L,se,Z,ae,K=t.type;if(t.constructor!==void 0)return null;128&n.__u&&(c=!!(32&n.__u),r=[i=t.__e=n.__e]),(m=He.__b)&&m(t);e:if(typeof K=="function"){h=a.length;try{if(k=t.props,
C=K.prototype&&K.prototype.render,P=(m=K.contextType)&&o[m.__c],G=m?P?P.props.value:m.__:o,n.__c?N=(p=t.__c=n.__c).__=p.__E:(C?t.__c=p=new K(k,G):(t.__c=p=new wr(k,G),p.constructor=K,p.render=jp),P&&P.
sub(p),p.state||(p.state={}),p.__n=o,b=p.__d=!0,p.__h=[],p._sb=[]),C&&p.__s==null&&(p.__s=p.state),C&&K.getDerivedStateFromProps!=null&&(p.__s==p.state&&(p.__s=Ln({},p.__s)),Ln(p.__s,K.getDerivedStateFromProps(
k,p.__s))),y=p.props,v=p.state,p.__v=t,b)C&&K.getDerivedStateFromProps==null&&p.componentWillMount!=null&&p.componentWillMount(),C&&p.componentDidMount!=null&&p.__h.push(p.componentDidMount);else{if(C&&
K.getDerivedStateFromProps==null&&k!==y&&p.componentWillReceiveProps!=null&&p.componentWillReceiveProps(k,G),t.__v==n.__v||!p.__e&&p.shouldComponentUpdate!=null&&p.shouldComponentUpdate(k,p.__s,G)===!1){
t.__v!=n.__v&&(p.props=k,p.state=p.__s,p.__d=!1),t.__e=n.__e,t.__k=n.__k,t.__k.some(function(R){R&&(R.__=t)}),vr.push.apply(p.__h,p._sb),p._sb=[],p.__h.length&&a.push(p),i=wo(n);break e}p.componentWillUpdate!=
null&&p.componentWillUpdate(k,p.__s,G),C&&p.componentDidUpdate!=null&&p.__h.push(function(){p.componentDidUpdate(y,v,M)})}if(p.context=G,p.props=k,p.__P=e,p.__e=!1,L=He.__r,se=0,C)p.state=p.__s,p.__d=
!1,L&&L(t),m=p.render(p.props,p.state,p.context),vr.push.apply(p.__h,p._sb),p._sb=[];else do p.__d=!1,L&&L(t),m=p.render(p.props,p.state,p.context),p.state=p.__s;while(p.__d&&++se<25);p.state=p.__s,p.
getChildContext!=null&&(o=Ln(Ln({},o),p.getChildContext())),C&&!b&&p.getSnapshotBeforeUpdate!=null&&(M=p.getSnapshotBeforeUpdate(y,v)),Z=m!=null&&m.type===Tr&&m.key==null?_c(m.props.children):m,i=hc(e,
Sr(Z)?Z:[Z],t,n,o,s,r,a,i,c,f),p.base=t.__e,t.__u&=-161,p.__h.length&&a.push(p),N&&(p.__E=p.__=null)}catch(R){if(a.length=h,t.__v=null,c||r!=null){if(R.then){for(t.__u|=c?160:128;i&&i.nodeType==8&&i.nextSibling;)
i=i.nextSibling;r!=null&&(r[r.indexOf(i)]=null),t.__e=i}else if(r!=null)for(ae=r.length;ae--;)Jl(r[ae])}else t.__e=n.__e;t.__k==null&&(t.__k=n.__k||[]),R.then||gc(t),He.__e(R,t,n)}}else r==null&&t.__v==
n.__v?(t.__k=n.__k,t.__e=n.__e):i=t.__e=Hp(n.__e,t,n,o,s,r,a,c,f);return(m=He.diffed)&&m(t),128&t.__u?void 0:i}function gc(e){e&&(e.__c&&(e.__c.__e=!0),e.__k&&e.__k.some(gc))}function bc(e,t,n){for(var o=0;o<
n.length;o++)Yl(n[o],n[++o],n[++o]);He.__c&&He.__c(t,e),e.some(function(s){try{e=s.__h,s.__h=[],e.some(function(r){r.call(s)})}catch(r){He.__e(r,s.__v)}})}function _c(e){return typeof e!="object"||e==
null||e.__b>0?e:Sr(e)?e.map(_c):e.constructor!==void 0?null:Ln({},e)}function Hp(e,t,n,o,s,r,a,i,c){var f,m,h,p,b,y,v,M=n.props||yr,N=t.props,k=t.type;if(k=="svg"?s="http://www.w3.org/2000/svg":k=="ma\
th"?s="http://www.w3.org/1998/Math/MathML":s||(s="http://www.w3.org/1999/xhtml"),r!=null){for(f=0;f<r.length;f++)if((b=r[f])&&"setAttribute"in b==!!k&&(k?b.localName==k:b.nodeType==3)){e=b,r[f]=null;break}}
if(e==null){if(k==null)return document.createTextNode(N);e=document.createElementNS(s,k,N.is&&N),i&&(He.__m&&He.__m(t,r),i=!1),r=null}if(k==null)M===N||i&&e.data==N||(e.data=N);else{if(r=k=="textarea"&&
N.defaultValue!=null?null:r&&xr.call(e.childNodes),!i&&r!=null)for(M={},f=0;f<e.attributes.length;f++)M[(b=e.attributes[f]).name]=b.value;for(f in M)b=M[f],f=="dangerouslySetInnerHTML"?h=b:f=="childre\
n"||f in N||f=="value"&&"defaultValue"in N||f=="checked"&&"defaultChecked"in N||gr(e,f,null,b,s);for(f in N)b=N[f],f=="children"?p=b:f=="dangerouslySetInnerHTML"?m=b:f=="value"?y=b:f=="checked"?v=b:i&&
typeof b!="function"||M[f]===b||gr(e,f,b,M[f],s);if(m)i||h&&(m.__html==h.__html||m.__html==e.innerHTML)||(e.innerHTML=m.__html),t.__k=[];else if(h&&(e.innerHTML=""),hc(t.type=="template"?e.content:e,Sr(
p)?p:[p],t,n,o,k=="foreignObject"?"http://www.w3.org/1999/xhtml":s,r,a,r?r[0]:n.__k&&wo(n,0),i,c),r!=null)for(f=r.length;f--;)Jl(r[f]);i&&k!="textarea"||(f="value",k=="progress"&&y==null?e.removeAttribute(
"value"):y!=null&&(y!==e[f]||k=="progress"&&!y||k=="option"&&y!=M[f])&&gr(e,f,y,M[f],s),f="checked",v!=null&&v!=e[f]&&gr(e,f,v,M[f],s))}return e}function Yl(e,t,n){try{if(typeof e=="function"){var o=typeof e.
__u=="function";o&&e.__u(),o&&t==null||(e.__u=e(t))}else e.current=t}catch(s){He.__e(s,n)}}function wc(e,t,n){var o,s;if(He.unmount&&He.unmount(e),(o=e.ref)&&(o.current&&o.current!=e.__e||Yl(o,null,t)),
(o=e.__c)!=null){if(o.componentWillUnmount)try{o.componentWillUnmount()}catch(r){He.__e(r,t)}o.base=o.__P=o.__n=null}if(o=e.__k)for(s=0;s<o.length;s++)o[s]&&wc(o[s],t,n||typeof e.type!="function");n||
Jl(e.__e),e.__c=e.__=e.__e=void 0}function jp(e,t,n){return this.constructor(e,n)}function yc(e,t,n){var o,s,r,a;t==document&&(t=document.documentElement),He.__&&He.__(e,t),s=(o=typeof n=="function")?
null:n&&n.__k||t.__k,r=[],a=[],Kl(t,e=(!o&&n||t).__k=Ql(Tr,null,[e]),s||yr,yr,t.namespaceURI,!o&&n?[n]:s?null:t.firstChild?xr.call(t.childNodes):null,r,!o&&n?n:s?s.__e:t.firstChild,o,a),bc(r,e,a),e.props.
children=null}xr=vr.slice,He={__e:function(e,t,n,o){for(var s,r,a;t=t.__;)if((s=t.__c)&&!s.__)try{if((r=s.constructor)&&r.getDerivedStateFromError!=null&&(s.setState(r.getDerivedStateFromError(e)),a=s.__d),s.componentDidCatch!=
null&&(s.componentDidCatch(e,o||{}),a=s.__d),a)return s.__E=s}catch(i){e=i}throw e}},uc=0,qp=function(e){return e!=null&&e.constructor===void 0},wr.prototype.setState=function(e,t){var n;n=this.__s!=null&&
this.__s!=this.state?this.__s:this.__s=Ln({},this.state),typeof e=="function"&&(e=e(Ln({},n),this.props)),e&&Ln(n,e),e!=null&&this.__v&&(t&&this._sb.push(t),ac(this))},wr.prototype.forceUpdate=function(e){
this.__v&&(this.__e=!0,e&&this.__h.push(e),ac(this))},wr.prototype.render=Tr,eo=[],fc=typeof Promise=="function"?Promise.prototype.then.bind(Promise.resolve()):setTimeout,dc=function(e,t){return e.__v.
__b-t.__v.__b},kr.__r=0,zl=Math.random().toString(8),br="__d"+zl,Ls="__a"+zl,mc=/(PointerCapture)$|Capture$/i,Gl=0,Vl=cc(!1),Ul=cc(!0),Fp=0;var yo,Ze,Zl,vc,Mr=0,Cc=[],it=He,kc=it.__b,xc=it.__r,Sc=it.diffed,Tc=it.__c,Oc=it.unmount,Mc=it.__;function qs(e,t){it.__h&&it.__h(Ze,e,Mr||t),Mr=0;var n=Ze.__H||(Ze.__H={__:[],__h:[]});return e>=n.__.
length&&n.__.push({}),n.__[e]}function j(e){return Mr=1,zp(Nc,e)}function zp(e,t,n){var o=qs(yo++,2);if(o.t=e,!o.__c&&(o.__=[n?n(t):Nc(void 0,t),function(i){var c=o.__N?o.__N[0]:o.__[0],f=o.t(c,i);c!==
f&&(o.__N=[f,o.__[1]],o.__c.setState({}))}],o.__c=Ze,!Ze.__f)){var s=function(i,c,f){if(!o.__c.__H)return!0;var m=!1,h=o.__c.props!==i;if(o.__c.__H.__.some(function(b){if(b.__N){m=!0;var y=b.__[0];b.__=
b.__N,b.__N=void 0,y!==b.__[0]&&(h=!0)}}),r){var p=r.call(this,i,c,f);return m?p||h:p}return!m||h};Ze.__f=!0;var r=Ze.shouldComponentUpdate,a=Ze.componentWillUpdate;Ze.componentWillUpdate=function(i,c,f){
if(this.__e){var m=r;r=void 0,s(i,c,f),r=m}a&&a.call(this,i,c,f)},Ze.shouldComponentUpdate=s}return o.__N||o.__}function Ct(e,t){var n=qs(yo++,3);!it.__s&&ea(n.__H,t)&&(n.__=e,n.u=t,Ze.__H.__h.push(n))}
function Fe(e,t){var n=qs(yo++,4);!it.__s&&ea(n.__H,t)&&(n.__=e,n.u=t,Ze.__h.push(n))}function be(e){return Mr=5,at(function(){return{current:e}},[])}function at(e,t){var n=qs(yo++,7);return ea(n.__H,t)&&(n.__=e(),n.__H=t,n.__h=e),n.__}function Ec(e){var t=qs(yo++,10),n=j();return t.__=e,Ze.componentDidCatch||(Ze.componentDidCatch=function(o,s){t.__&&t.__(o,s),n[1](o)}),[n[0],function(){n[1](void 0)}]}function Vp(){for(var e;e=Cc.shift();){var t=e.__H;if(e.__P&&t)try{t.__h.some(Or),t.__h.some(Xl),t.__h=[]}catch(n){t.__h=[],it.__e(n,e.__v)}}}it.__b=function(e){Ze=null,kc&&kc(e)},it.__=function(e,t){
e&&t.__k&&t.__k.__m&&(e.__m=t.__k.__m),Mc&&Mc(e,t)},it.__r=function(e){xc&&xc(e),yo=0;var t=(Ze=e.__c).__H;t&&(Zl===Ze?(t.__h=[],Ze.__h=[],t.__.some(function(n){n.__N&&(n.__=n.__N),n.u=n.__N=void 0})):
(t.__h.some(Or),t.__h.some(Xl),t.__h=[],yo=0)),Zl=Ze},it.diffed=function(e){Sc&&Sc(e);var t=e.__c;t&&t.__H&&(t.__H.__h.length&&(Cc.push(t)!==1&&vc===it.requestAnimationFrame||((vc=it.requestAnimationFrame)||
Up)(Vp)),t.__H.__.some(function(n){n.u&&(n.__H=n.u,n.u=void 0)})),Zl=Ze=null},it.__c=function(e,t){t.some(function(n){try{n.__h.some(Or),n.__h=n.__h.filter(function(o){return!o.__||Xl(o)})}catch(o){t.
some(function(s){s.__h&&(s.__h=[])}),t=[],it.__e(o,n.__v)}}),Tc&&Tc(e,t)},it.unmount=function(e){Oc&&Oc(e);var t,n=e.__c;n&&n.__H&&(n.__H.__.some(function(o){try{Or(o)}catch(s){t=s}}),n.__H=void 0,t&&
it.__e(t,n.__v))};var Pc=typeof requestAnimationFrame=="function";function Up(e){var t,n=function(){clearTimeout(o),Pc&&cancelAnimationFrame(t),setTimeout(e)},o=setTimeout(n,35);Pc&&(t=requestAnimationFrame(
n))}function Or(e){var t=Ze,n=e.__c;typeof n=="function"&&(e.__c=void 0,n()),Ze=t}function Xl(e){var t=Ze;e.__c=e.__(),Ze=t}function ea(e,t){return!e||e.length!==t.length||t.some(function(n,o){return n!==
e[o]})}function Nc(e,t){return typeof t=="function"?t(e):t}var Ac=new URL("../../api/v1/",import.meta.url),ta=`pogod ${Ac.pathname}`,Gp=1e4,vo=new EventTarget,Ge={name:"",role:"",session:!1,tokens:!1},qn=class extends Error{constructor(t,n,o=0){super(n),this.
status=t,this.count=o}};function ct(e){return e instanceof qn?e:new qn(0,String(e))}function Cr(){return Ge.role==="read"||nt()}function nt(){return Ge.role==="operate"||Ge.role==="admin"}function re(e,t){
let o=Object.entries(t).filter(([,s])=>s!==void 0&&s!=="").map(([s,r])=>`${s}=${encodeURIComponent(String(r))}`).join("&");return o?`${e}?${o}`:e}function le(...e){return e.map(encodeURIComponent).join(
"/")}function On(e,t){let n=AbortSignal.timeout(Gp);return na("GET",e,{signal:t?AbortSignal.any([t,n]):n})}async function ke(e,t,n){let o={body:typeof n=="object"?JSON.stringify(n):n};try{return await na(
e,t,o)}catch(s){if(ct(s).status!==419)throw s;return await ra(),na(e,t,o)}}function rs(){vo.dispatchEvent(new Event("change"))}async function na(e,t,n){if(/\/\.\.?(?:[/?]|$)/.test(t))throw new qn(400,
'A browser cannot ask for the names "." and "..".');let o=new Headers({Accept:"application/json"}),s=oa();s&&o.set("Authorization",`Bearer ${s}`),e==="GET"?Jp(o):(o.set("Content-Type","application/jso\
n"),Ge.csrf_token&&o.set("X-CSRF-TOKEN",Ge.csrf_token));let r;try{r=await fetch(new URL(t,Ac),{...n,method:e,headers:o})}catch{let c=e==="GET"?"":" The change may have been made: look before you try a\
gain.";throw new qn(0,`The node does not answer.${c}`)}let a=await r.json().catch(()=>{});if(r.ok&&(a!==void 0||r.status===204))return a;[401,403].includes(r.status)&&t!=="session"&&vo.dispatchEvent(new Event(
"refused"));let i=a?.detail??a?.message??`The answer (${r.status}) is not one of pogod's.`;throw new qn(r.status,i,a?.count)}function Jp(e){let t=`${Rc(16)}-${Rc(8)}`;e.set("traceparent",`00-${t}-00`),
e.set("sentry-trace",`${t}-0`)}function Rc(e){return Array.from(crypto.getRandomValues(new Uint8Array(e)),t=>t.toString(16).padStart(2,"0")).join("")}var Pr="";function oa(){try{return localStorage.getItem(
ta)??Pr}catch{return Pr}}function sa(e){Pr="";try{e?localStorage.setItem(ta,e):localStorage.removeItem(ta)}catch{Pr=e}}async function ra(){let e=oa();try{Ge=await On("session")}catch(t){if(ct(t).status!==
401||!e)throw t;oa()===e&&sa(""),Ge=await On("session")}return Ge}async function Lc(e){let t=await ke("POST","session",e);sa(t.secret)}async function qc(){try{await ke("DELETE","session")}finally{sa("")}}function S(e,t={}){return re(`#/${e}`,t)}function ot({queue:e,id:t}){return S("job",{queue:e,id:t})}function la(){let[,e="",t=""]=/^#\/([^?]*)\??(.*)$/.exec(location.hash)??[];return{view:e,params:Object.
fromEntries(new URLSearchParams(t))}}function xe(e){let{view:t,params:n}=la();return S(t,{...n,...e})}function to(e){location.hash=e}function ko(e){location.replace(e)}function Fc(){let[e,t]=j(la);return Ct(
()=>{let n=()=>t(la());return addEventListener("hashchange",n),n(),()=>removeEventListener("hashchange",n)},[]),e}function Fs(e){let t;return()=>t??=e()}var Qp=Fs(()=>new Intl.NumberFormat("en")),Kp=Fs(()=>new Intl.NumberFormat("en",{notation:"compact",maximumSignificantDigits:3})),Dc=Fs(()=>new Intl.DateTimeFormat(
"en-GB",{day:"numeric",month:"short",hour:"2-digit",minute:"2-digit",second:"2-digit",timeZoneName:"short"})),Yp=Fs(()=>new Intl.DateTimeFormat("en-GB",{hour:"2-digit",minute:"2-digit"})),Zp=Fs(()=>new Intl.
DateTimeFormat("en-GB",{weekday:"short",day:"numeric"})),pe="\u2013",T=e=>Qp().format(e),Fn=e=>Kp().format(e);function Xe(e){return e===null?pe:e>0&&e<.01?"<0.01":e>=100?T(Math.round(e)):String(Number(
e.toFixed(e>=10?1:2)))}function B(e,t,n=`${t}s`){return`${T(e)} ${e===1?t:n}`}function Qt(e){let t=Math.min(Math.floor(Math.log2(Math.max(e,1))/10),4);return`${Xe(e/1024**t)} ${["B","KiB","MiB","GiB",
"TiB"][t]}`}function xo(e){return e>0&&e<.01?"<1%":`${Math.floor(e*100+1e-9)}%`}function ve(e){return e===null?pe:e<.001?"<1 ms":e<.9995?`${Xe(Math.round(e*1e4)/10)} ms`:e<59.95?`${Xe(Math.round(e*10)/
10)} s`:De(Math.round(e))}function De(e){let t=Math.max(Math.floor(e),0),n=(o,s,r,a)=>{let i=Math.floor(t%o/r);return`${Math.floor(t/o)} ${s}${i&&t<10*o?` ${i} ${a}`:""}`};return t<60?`${t} s`:t<3600?
n(60,"min",1,"s"):t<86400?n(3600,"h",60,"min"):n(86400,"d",3600,"h")}var aa=0;function Ic(e){let t=Date.parse(e)-Date.now();Math.abs(t-aa)>3e3&&(aa=t)}var Mt=()=>(Date.now()+aa)/1e3,H=e=>Date.parse(e)/
1e3,st=e=>De(Mt()-H(e));function Dn(e){let t=Mt()-H(e);return Math.abs(t)<1?t>0?"just now":"now":t>0?`${De(t).split(" ",2).join(" ")} ago`:`in ${De(t>-60?-t:Math.floor(-t/60)*60)}`}var Er=()=>Dc().formatToParts().
find(({type:e})=>e==="timeZoneName")?.value??"",Re=e=>Dc().format(e*1e3),Ds=e=>Yp().format(e*1e3),Wc=e=>Zp().format(e*1e3);function he(e){let t=/^(?!pogo)[a-z]+[ ,]/.test(e)?e[0].toUpperCase()+e.slice(
1):e;return/[.!?]$/.test(t)||!t?t:`${t}.`}function Kt(e){return e.split(`
`,1)[0].replace(/^Laravel: /,"").replace(/ in \/\S*\/(?=[^/\s]+:(?:\d+|‹…›)$)/," in ")}function Bc(e){let t=e.search(/^[\w\\]+(?:: .*)? in \S+:\d+\nStack trace:\n#0 /m);return t<0?{output:e,reason:""}:
{output:e.slice(0,t),reason:e.slice(t)}}var hn={ready:"Ready",delayed:"Delayed",reserved:"Reserved",failed:"Failed",completed:"Completed"};var Xp=1e4,eh=350,ia=!1,ca=0,Is=()=>history.state??{};function Nr(e){history.replaceState({...Is(),...e},"")}function Hc(e,t){let n=be(null),o=be(t);return Fe(()=>(o.current!==t&&(n.current?.contains(
document.activeElement)||n.current?.focus({preventScroll:!0}),scrollTo(0,0)),o.current=t,Is().top===void 0?void 0:th(Is())),[e]),n}function th({top:e=0,link:t}){let n=new AbortController,o=new ResizeObserver(
a),s=setTimeout(r,Xp);function r(){ia=!1,clearTimeout(s),o.disconnect(),n.abort()}function a(){scrollTo(0,e);let c=[...document.querySelector("main")?.getElementsByTagName("a")??[]].find(({hash:f})=>f===
t);c?.focus({preventScroll:!0}),scrollY>=e-1&&(c||!t)&&r()}ia=!0;for(let i of["wheel","pointerdown","keydown"])addEventListener(i,r,{signal:n.signal,passive:!0});return o.observe(document.body),r}function nh({
target:e}){let t=e instanceof Element?e.closest("a"):null;t&&Nr({top:scrollY,link:t.closest("main")?t.hash:void 0})}function oh(){clearTimeout(ca),ia||(ca=setTimeout(()=>Nr({top:scrollY,link:void 0}),
eh))}history.scrollRestoration="manual";addEventListener("click",nh);addEventListener("scroll",oh,{passive:!0});addEventListener("popstate",()=>clearTimeout(ca));var $e=2e3,Se=5e3,je=15e3;function ua(e,t){let n=new AbortController,o=0;async function s(i){clearTimeout(o),n.abort();let{signal:c}=n=new AbortController;(i||!document.hidden)&&await e(c,i),c.aborted||
(o=setTimeout(s,t,!1))}let r=()=>s(!0),a=()=>document.hidden||s(!1);return vo.addEventListener("change",r),document.addEventListener("visibilitychange",a),s(!0),()=>{clearTimeout(o),n.abort(),vo.removeEventListener(
"change",r),document.removeEventListener("visibilitychange",a)}}var sh=0;function fa(e){Fe(()=>{let t=n=>document.querySelector("main")?.setAttribute("aria-busy",String((sh+=n)>0));return t(Number(e)),
()=>t(-Number(e))},[e])}function D(e,t){let[n,o]=j({});return fa(e!==""&&n.path!==e),Fe(()=>{if(e)return ua(async s=>{try{let r=await On(e,s);s.aborted||o({path:e,data:r})}catch(r){if(s.aborted)return;
let a=ct(r);o(i=>({path:e,data:i.path===e?i.data:void 0,problem:a}))}},t)},[e,t]),e?n:{}}function jc(){let[,e]=j(0);Fe(()=>{let t=setInterval(()=>document.hidden||e(n=>n+1),1e3);return()=>clearInterval(
t)},[])}function ls(e){return e?matchMedia("(hover: hover)").matches&&e.matches(":hover")||!!e.querySelector(":focus-visible"):!1}var Vc=function(e,t,n,o){var s;t[0]=0;for(var r=1;r<t.length;r++){var a=t[r++],i=t[r]?(t[0]|=a?1:2,n[t[r++]]):t[++r];a===3?o[0]=i:a===4?o[1]=Object.assign(o[1]||{},i):a===5?(o[1]=o[1]||{})[t[++r]]=i:a===
6?o[1][t[++r]]+=i+"":a?(s=e.apply(i,Vc(e,i,n,["",null])),o.push(s),i[0]?t[0]|=2:(t[r-2]=0,t[r]=s)):o.push(i)}return o},zc=new Map;function Uc(e){var t=zc.get(this);return t||(t=new Map,zc.set(this,t)),
(t=Vc(this,t.get(e)||(t.set(e,t=(function(n){for(var o,s,r=1,a="",i="",c=[0],f=function(p){r===1&&(p||(a=a.replace(/^\s*\n\s*|\s*\n\s*$/g,"")))?c.push(0,p,a):r===3&&(p||a)?(c.push(3,p,a),r=2):r===2&&a===
"..."&&p?c.push(4,p,0):r===2&&a&&!p?c.push(5,0,!0,a):r>=5&&((a||!p&&r===5)&&(c.push(r,0,a,s),r=6),p&&(c.push(r,p,0,s),r=6)),a=""},m=0;m<n.length;m++){m&&(r===1&&f(),f(m));for(var h=0;h<n[m].length;h++)
o=n[m][h],r===1?o==="<"?(f(),c=[c],r=3):a+=o:r===4?a==="--"&&o===">"?(r=1,a=""):a=o+a[0]:i?o===i?i="":a+=o:o==='"'||o==="'"?i=o:o===">"?(f(),r=1):r&&(o==="="?(r=5,s=a,a=""):o==="/"&&(r<5||n[m][h+1]===
">")?(f(),r===3&&(c=c[0]),r=c,(c=c[0]).push(2,0,r),r=0):o===" "||o==="	"||o===`
`||o==="\r"?(f(),r=2):a+=o),r===3&&a==="!--"&&(r=4,c=c[0])}return f(),c})(e)),t),arguments,[])).length>1?t:t[0]}var l=Uc.bind(Ql);var rh={overview:"M1.5 8.5h3l2-5.5 3 10 2-4.5h3",pages:"M2 3h12v10H2zM2 6h12M4.25 4.5h.01",queues:"M2.5 4h11M2.5 8h8M2.5 12h5",jobs:"M2.5 3.5h11v9h-11zM5.5 8l2 2 3-4",names:"M2.5 2.5h5l6 6-5 5-6-6zM5.\
5 5.5h.01",batches:"M8 2l6 3-6 3-6-3zM2 8l6 3 6-3M2 11l6 3 6-3",schedules:"M8 2a6 6 0 100 12A6 6 0 008 2zM8 5v3l2 1.5",locks:"M3.5 7h9v6.5h-9zM5.5 7V5a2.5 2.5 0 015 0v2M8 9.75v1",workers:"M4 4h8v8H4zM\
6.5 1.5V4M9.5 1.5V4M6.5 12v2.5M9.5 12v2.5M1.5 6.5H4M1.5 9.5H4M12 6.5h2.5M12 9.5h2.5",channels:"M8 8h.01M5.5 5.5a3.5 3.5 0 000 5M10.5 5.5a3.5 3.5 0 010 5M3.4 3.4a6.5 6.5 0 000 9.2M12.6 3.4a6.5 6.5 0 01\
0 9.2",cluster:"M2.5 2.5h11v4.5h-11zM2.5 9h11v4.5h-11zM5 4.75h.01M5 11.25h.01",good:"M8 2a6 6 0 100 12A6 6 0 008 2zM5.5 8.2l1.8 1.8 3.2-3.8",warn:"M8 2.2l6.3 11H1.7zM8 6.5v3M8 11.4h.01",bad:"M8 2a6 6 \
0 100 12A6 6 0 008 2zM8 5v3.5M8 10.8h.01",calm:"M8 2a6 6 0 100 12A6 6 0 008 2zM8 7.5V11M8 5.2h.01",close:"M4.5 4.5l7 7M11.5 4.5l-7 7",delete:"M3 4.5h10M6.5 4.5v-2h3v2M4.5 4.5l.5 9h6l.5-9",theme:"M8 2a\
6 6 0 100 12A6 6 0 008 2zM8 2v12M8 6l3-3M8 9.5l5-5M8 13l5.8-5.8"};function Ht({name:e}){return l`<svg class="icon" viewBox="0 0 16 16" aria-hidden="true"><path d=${rh[e]} /></svg>`}var Rr=()=>{},Gc=()=>{};function So(e){Gc({content:e})}function da(e){Rr(e)}function Jc(){let[e,t]=j(void 0),[n,o]=j(void 0),s=be(null);[Rr,Gc]=[t,o],Ct(()=>{let i=e&&!e.bad?setTimeout(t,8e3,void 0):0;
return()=>clearTimeout(i)},[e]);let r=()=>s.current?.close();return Fe(()=>(n&&s.current?.showModal(),addEventListener("hashchange",r),()=>removeEventListener("hashchange",r)),[n]),l`<dialog ref=${s} aria-labelledby="question" onClose=${()=>s.
current?.open||o(void 0)}>${n?.content(r)}</dialog>
		<div class="messages" role="status">
			${e&&l`<div class="message ${e.bad?"bad":""}">
				<${Ht} name=${e.bad?"bad":"good"} />
				<span>${e.text} ${e.href&&l`<a href=${e.href}>Show the job</a>`}</span>
				<button class="plain" aria-label="Dismiss" onClick=${()=>t(void 0)}>
					<${Ht} name="close" />
				</button>
			</div>`}
		</div>`}function et({verb:e,of:t,act:n,ask:o,style:s,children:r}){let[a,i]=j(!1);if(!nt())return null;async function c(){if(!a){i(!0);try{Rr(await n())}catch(m){Rr({text:he(ct(m).message),bad:!0})}i(
!1),rs()}}let f=m=>l`<h2 id="question">${o?.[0]}</h2>
		<p>${o?.[1]}</p>
		<div class="actions">
			<button onClick=${m}>${o?.[2]??"Keep it"}</button>
			<button class=${s==="primary"?s:"danger"} onClick=${()=>(m(),c())}>${e}</button>
		</div>`;return l`<button class=${s} aria-label=${t&&`${e} ${t}`} title=${r?e:void 0}
			aria-disabled=${a} onClick=${o?()=>So(f):c}>
		${r??e}
	</button>`}function Ws({kind:e,name:t,paused:n,style:o}){return l`<${et} verb=${n?"Resume":"Pause"} of=${t} act=${async()=>(await ke("POST",le(e,t,n?"resume":"pause")),{text:n?`Resumed ${t}.`:`Paused\
 ${t}. What runs now will finish.`})} style=${o} />`}function de({title:e,above:t,badge:n,children:o}){return Ct(()=>{document.title=`${e} \xB7 ${Ge.application?.name??"pogod"}`},[e]),l`<header class="heading">
		<div class="title">
			${t&&l`<a class="above" href=${t[1]}>${t[0]}</a>`}
			<div><h1><bdi>${e}</bdi></h1>${n}</div>
		</div>
		<div class="actions">${o}</div>
	</header>`}function A({title:e,aside:t,children:n}){return l`<section class="card">
		${e&&l`<header><h2>${e}</h2><div class="aside">${t}</div></header>`} ${n}
	</section>`}function Me({label:e,value:t,note:n,href:o,tone:s}){return l`<${o?"a":"div"} class="figure" href=${o}>
		<span class="label">${e}</span>
		<span class="value ${s??""}">${t}</span>
		<span class="note">${n}</span>
	<//>`}function ie({tone:e="calm",children:t}){return l`<span class="badge ${e}">${t}</span>`}function te({title:e,children:t}){return l`<div class="empty"><strong>${e}</strong><p>${t}</p></div>`}function Q({
tone:e,children:t}){return l`<div class="callout ${e}"><${Ht} name=${e} /><div>${t}</div></div>`}function ee({of:e}){return e.problem?l`<${Q} tone="bad">${he(e.problem.message)}<//>`:l`<div class="loading"></div>`}
function fe({at:e}){return e?l`<time datetime=${e} title=${Re(H(e))}>${Dn(e)}</time>`:pe}function kt({name:e}){let t=/^[\w\\]+$/.test(e)?e.lastIndexOf("\\")+1:0;return l`<bdi><span class="namespace">${e.
slice(0,t)}</span>${e.slice(t)}</bdi>`}function Qc({tags:e}){return e.map(t=>l`<a class="tag" href=${S("jobs",{tag:t})}>${t}</a>`)}function In({n:e,href:t,label:n,tone:o}){return e===0?l`<span class="faint">0</span>`:
l`<a class="count ${o??""}" href=${t} aria-label="${T(e)} ${n}">${T(e)}</a>`}function Yt({rows:e}){let t=e.filter(([,n])=>n||n===0);return l`<dl class="facts">${t.map(([n,o])=>l`<dt>${n}</dt><dd>${o}</dd>`)}</dl>`}
function To({label:e,children:t}){return l`<pre tabindex="0" role="group" aria-label=${e}>${t}</pre>`}function Mn({label:e,options:t,param:n,value:o}){return l`<div class="choice" role="group" aria-label=${e}>
		${t.map(([s,r])=>l`
			<a href=${xe({[n]:s,from:""})} aria-current=${s===o}>${r}</a>
		`)}
	</div>`}function xt({label:e,param:t="match",page:n="from",value:o=""}){let[s,r]=j(o),a=be(0);Ct(()=>r(c=>c.trim()===o?c:o),[o]),Ct(()=>()=>clearTimeout(a.current),[]);function i({currentTarget:{value:c}}){
r(c),clearTimeout(a.current);let f=Object.fromEntries([n].flat().map(m=>[m,""]));a.current=setTimeout(()=>ko(xe({[t]:c.trim(),...f})),150)}return l`<input type="search" aria-label=${e} placeholder=${e} value=${s} onInput=${i} />`}
function as(e,t=""){return e.toLowerCase().includes(t.toLowerCase())}function Oo(e){try{return e(localStorage)??null}catch{return null}}var pa=new URL("icon.svg",import.meta.url).href;function Kc({entry:e,overview:t,away:n,onSignOut:o}){let s=be(null);Fe(()=>{let h=s.current?.querySelector("[aria-current]");s.current?.scrollTo((h?.offsetLeft??
0)-100,0)},[e]);let r=t?.troubled_tasks?.total??0,a=[["","Overview"],["pages","Pages",t?.pages.failing,"failed lately"],["queues","Queues"],["jobs","Jobs",t?.jobs.failed,"failed"],["names","Names"],["\
batches","Batches"],["schedules","Schedules",t&&t.schedules.failing_total+r,"failing"],["locks","Locks"],["workers","Workers"],["channels","Channels"],["cluster","Cluster",t?.nodes.down.length,"down"]],
{application:i}=Ge,c=a.filter(([h])=>h!=="batches"||Ge.batches),f=Ge.name==="anyone"?t?.node.mode:Ge.name,m=()=>qc().then(o,o);return l`<nav class="navigation" aria-label="Views">
		<a class="brand" href=${S("")}>
			<img src=${pa} alt="" width="24" height="24" />
			<span>${i?.name??"pogod"}</span>
		</a>
		<ul ref=${s}>
			${c.map(([h,p,b,y])=>l`<li>
				<a href=${S(h)} aria-current=${h===e?"page":void 0}>
					<${Ht} name=${h||"overview"} />
					${p}
					${!!b&&l`<span class="wrong">${Fn(b)}<span class="unseen"> ${y}</span></span>`}
				</a>
			</li>`)}
		</ul>
		<div class="about">
			<div class="who">
				${t&&l`<p class="live ${n?"bad":"good"}" title="pogod ${t.node.version}">
					${t.node.name}
				</p>`}
				<p>${f}${Ge.role==="read"&&" \xB7 read only"}</p>
				${i&&/^https?:/.test(i.url)&&l`
					<p><a href=${i.url}>To the application</a></p>
				`}
			</div>
			${Ge.session&&l`<button class="link" onClick=${m}>Sign out</button>`}
			<${lh} />
		</div>
	</nav>`}var ma="pogod theme",ha=matchMedia("(prefers-color-scheme: dark)");function Yc(e){document.documentElement.dataset.theme=e??(ha.matches?"dark":"light"),dispatchEvent(new Event("theme"))}var Zc=()=>Yc(
Oo(e=>e.getItem(ma)));ha.addEventListener("change",Zc);Zc();function lh(){let[,e]=j(""),t=document.documentElement.dataset.theme==="dark"?"light":"dark";function n(){let o=t==="dark"===ha.matches;Oo(s=>o?
s.removeItem(ma):s.setItem(ma,t)),Yc(t),e(t)}return l`<button class="plain" aria-label="Use ${t} colours" title="Use ${t} colours" onClick=${n}>
		<${Ht} name="theme" />
	</button>`}function _e({label:e,columns:t,rows:n,id:o,order:s}){let r=t.filter(h=>h!==!1),a=be(null),i=be(new Map),c=h=>i.current.get(o(h))??i.current.size,f=ls(a.current)?[...n].sort((h,p)=>c(h)-c(p)):n;i.current=
new Map(f.map((h,p)=>[o(h),p]));let m=r.map(h=>l`
		<th scope="col" class=${h.style} aria-sort=${h.order&&h.order===s?"descending":void 0}>
			${h.order?l`<a href=${xe({order:h.order})}>${h.title}</a>`:l`<span>${h.title}</span>`}
		</th>
	`);return l`<table aria-label=${e}>
		<thead>
			<tr>${m}</tr>
		</thead>
		<tbody ref=${a}>
			${f.map(h=>l`<tr key=${o(h)}>
				${r.map(p=>l`<td class=${p.style}>${p.cell(h)}</td>`)}
			</tr>`)}
		</tbody>
	</table>`}var ut=50;function Et(e){return/^\d{1,9}$/.test(e.from??"")?Number(e.from):0}function Nt({from:e,total:t,param:n="from",size:o=ut}){if(t<=o&&e===0)return null;let s=Math.min(e+o,t);return l`<footer>
		<span>${T(Math.min(e+1,s))} to ${T(s)} of ${T(t)}</span>
		<div class="actions">
			${e>0&&l`
				<a class="button" href=${xe({[n]:Math.max(e-o,0)||""})}>Previous</a>
			`}
			${s<t&&l`<a class="button" href=${xe({[n]:s})}>Next</a>`}
		</div>
	</footer>`}function Xc({cancelled_at:e,finished_at:t,pending:n,failed:o}){return e?["Cancelled","warn"]:o>0&&n<=o?["Failed","bad"]:t?["Finished","good"]:["Running","accent"]}function ah({batch:{id:e,name:t,cancelled_at:n,
finished_at:o}}){let s=async()=>(await ke("POST",le("batches",e,"cancel")),{text:"Cancelled the batch."}),r=[`Cancel the batch ${t||e}?`,"Its jobs still start, and can see that it is cancelled."];return!n&&
!o&&l`
		<${et} verb="Cancel" of="the batch ${t||e}" style="small" act=${s} ask=${r} />
	`}function eu({params:e}){let t=D(Ge.batches?re("batches",{match:e.match,cursor:e.from}):"",Se),{batches:n,next_cursor:o}=t.data??{},s=[{title:"Batch",cell:a=>l`<div class="with-badge">
				<a class="row" href=${S("jobs",{tag:a.tag})}>${a.name||a.id}</a>
				<${ie} tone=${Xc(a)[1]}>${Xc(a)[0]}<//>
			</div>`},{title:"Progress",style:"w11 medium",cell:a=>l`<progress aria-label="Progress" max="100" value=${a.progress}></progress>`},{title:"Completed",style:"number w8",cell:a=>`${T(a.total-a.pending)}\
 of ${T(a.total)}`},{title:"Failed",style:"number w5",cell:a=>l`<${In} n=${a.failed} tone="bad" label="failed"
				href=${S("jobs",{state:"failed",tag:a.tag})} />`},{title:"Created",style:"number w8 small muted",cell:a=>l`<${fe} at=${a.created_at} />`},nt()&&{title:"Actions",style:"buttons w7 small",cell:a=>l`<${ah} batch=${a} />`}];
if(!Ge.batches)return l`<${de} title="Batches" />
			<${A}>
				<${te} title="Batches belong to Laravel">
					They show at <code>/pogod</code> of an application that has the table <code>job_batches</code>.
				<//>
			<//>`;let r=e.match?"No batch has such a name":"No batches yet";return l`<${de} title="Batches"><${xt} label="Find a batch" value=${e.match} /><//>
		<${A}>
			${!n&&l`<${ee} of=${t} />`}
			${n?.length===0&&l`<${te} title=${r}>
				Dispatch one with <code>Bus::batch()</code>, and watch its progress here.
			<//>`}
			${!!n?.length&&l`
				<${_e} label="Batches" columns=${s} rows=${n}
					id=${a=>a.id} />
			`}
			${(o||e.from)&&l`<footer>
				<span></span>
				<div class="actions">
					${e.from&&l`<a class="button" href=${xe({from:""})}>Newest</a>`}
					${o&&l`<a class="button" href=${xe({from:o})}>Older</a>`}
				</div>
			</footer>`}
		<//>`}var Wn=e=>e.name||e.id;function is(){let{data:e}=D("nodes",je*4);return t=>e?.nodes.find(n=>n.id===t)?.name||t}function tu(){let e=D("nodes",$e),t=e.data?.nodes;return l`<${de} title="Cluster" />
		${t?l`
			<${ih} nodes=${t} />
			<div class="nodes">${t.map(n=>l`<${uh} key=${n.id} node=${n} />`)}</div>
		`:l`<${ee} of=${e} />`}`}function ih({nodes:e}){let t=e.filter(a=>a.voter),n=e.filter(a=>!a.up).map(Wn),o=t.filter(a=>a.up).length-(Math.floor(t.length/2)+1);if(e.length===1)return l`<${Q} tone="calm">
			<b>One node.</b> With three, any one may fail. <code>pogod cluster init</code> is the first step.
		<//>`;let s=n.length?`${n.join(", ")} ${n.length>1?"are":"is"} down.`:`All ${e.length} nodes are up.`;if(o<0||!e.some(a=>a.leader))return l`<${Q} tone="bad">
			<b>${s}</b> There is no leader, and nothing can change until most voting nodes reach each other.
		<//>`;let r=o?`${B(o,n.length?"more voting node":"voting node")} may fail.`:"It stops if a further voting node fails.";return l`<${Q} tone=${n.length?"warn":"good"}>
		<b>${s}</b> ${n.length>0&&"The cluster goes on. "}${r}
	<//>`}var $a=(e,t)=>l`<span class=${e?"bad":""}>${t}</span>`;function ch(e){return e===null?pe:$a(Math.abs(e)>=1e3,Math.abs(e)<1?"in step":`${ve(Math.abs(e)/1e3)} ${e>0?"ahead":"behind"}`)}function uh({
node:e}){let{report:t,up:n}=e,o=e.leader?"Leader":e.voter?"Follower":"No vote",s=l`<${ie} tone=${n?e.leader?"accent":"calm":"bad"}>${n?o:"Down"}<//>`,r=t?.storage,a=[["Last heard",!n&&l`<${fe} at=${e.
last_heard_at} />`],["Lag",e.lag?B(e.lag,"entry","entries"):"none"],["Clock",n&&ch(e.clock_offset_ms)],["Round trip",n&&!e.self&&ve(e.round_trip_ms/1e3)],["Free disk",r&&$a(r.low_space,Qt(r.disk_free_bytes))],
["Data and log",r&&`${Qt(r.file_bytes)} and ${Qt(r.log_bytes)}`],["A sync takes",r&&$a(r.slow,r.sync_median_ms?ve(r.sync_median_ms/1e3):pe)],["WebSockets",t?.hub&&T(t.hub.connections)],["Up for",t&&st(
t.started_at)],["Version",t?.version],["Address",e.address],["Id",l`<code>${e.id}</code>`]];return l`<${A} title=${l`${Wn(e)} ${s}`} aside=${e.self&&"shows this page"}>
		${t?.notes.map(i=>l`<${Q} tone="warn">${he(i)}<//>`)}
		${n&&e.error&&l`<${Q} tone="warn">${he(e.error)}<//>`}
		<${Yt} rows=${a} />
	<//>`}function fh({effect:e,key:t,app:n,subject:o,node:s}){let r=[`node ${Wn(s)}`,`app ${n}`,o].filter(Boolean).join(" \xB7 ");return l`<p class="remark">${he(e)} ${t&&l`Raise <code>${t}</code>.`}</p>
		<p class="muted"><bdi>${r}</bdi></p>`}var dh=[{title:"What happened",cell:fh},{title:"Times",style:"number w6",cell:e=>T(e.count)},{title:"Last",style:"w7 small",cell:e=>l`<${fe} at=${e.last_at} />`}];
function nu(){let{data:e}=D("nodes",Se),t=(e?.nodes??[]).flatMap(n=>(n.report?.hub?.limits??[]).map(o=>({...o,node:n}))).sort((n,o)=>Date.parse(o.last_at)-Date.parse(n.last_at));return t.length>0&&l`<${A} title="Limits reached" aside="since each node started">
		<${_e} label="Limits reached" columns=${dh} rows=${t}
			id=${n=>`${n.node.id} ${n.name}`} />
	<//>`}var mh=[{title:"Channel",cell:({name:e})=>l`<bdi title=${e}>${e}</bdi>`},{title:"Kind",style:"w7 small muted",cell:({kind:e})=>e},{title:"Users",style:"number w6 small",cell:({users:e})=>e===null?l`<span class="faint">${pe}</span>`:
T(e)},{title:"Subscribers",style:"number w7",cell:({subscribers:e})=>T(e)}];function ou({params:e}){let t=D("apps",Se),n=t.data?.apps??[],o=n.find(({id:m})=>m===e.app)??n.at(0),s=D(o?re(le("apps",o.id,
"channels"),{match:e.match,limit:100}):"",Se),{channels:r,total:a=0,unanswered:i=[]}=s.data??{},c=e.match?"No channel has such a name":"No channel has a subscriber",f=o&&l`
		<${A} title=${o.id} aside="${B(o.connections,"connection")} · ${B(o.channels,"channel")}">
			${!r&&l`<${ee} of=${s} />`}
			${r?.length===0&&l`<${te} title=${c}>
				A channel shows here while a browser is subscribed to it.
			<//>`}
			${!!r?.length&&l`
				<${_e} label="Channels" columns=${mh} rows=${r}
					id=${m=>m.name} />
				${a>r.length&&l`<footer>
					The largest ${r.length} of ${T(a)}. Find others by their name.
				</footer>`}
			`}
		<//>
	`;return l`<${de} title="Channels">
			${o&&l`<${xt} label="Find a channel" value=${e.match} />`}
			${n.length>1&&l`
				<${Mn} label="App" param="app" value=${o?.id} options=${n.map(({id:m})=>[m,m])} />
			`}
		<//>
		${!t.data&&l`<${ee} of=${t} />`}
		${t.data&&!o&&l`<${A}>
			<${te} title="No WebSocket app">
				Add a <code>[[websocket.app]]</code> to pogod.toml and restart the node.
				Browsers can then connect with any Pusher client.
			<//>
		<//>`}
		${i.length>0&&l`<${Q} tone="warn">
			The sockets of ${i.join(", ")} are not counted.
		<//>`}
		${o&&l`<${nu} />`}
		${f}`}var su=e=>ru(e,{lenient:!1}),ba=e=>ru(e,{lenient:!0});function ru(e,{lenient:t}){if(!/^(?:[aOCE]:\d+:["{]|s:\d+:")/.test(e))return;let n=new ga(e,t);try{let o=n.value(0);return n.atEnd()?o:void 0}catch(o){
if(o instanceof SyntaxError)return;throw o}}var ph=new TextDecoder("utf-8",{ignoreBOM:!0}),ga=class{#t;#a;#e=0;#l=!1;constructor(t,n){this.#a=n,this.#t=new TextEncoder().encode(t)}atEnd(){return this.#l||
this.#e===this.#t.length}value(t){let n=this.#r(2);if(t>64)throw new SyntaxError("too deep");switch(n){case"N;":return{kind:"literal",text:"null"};case"b:":return{kind:"literal",text:String(this.#o(";")===
"1")};case"i:":case"d:":return{kind:"literal",text:this.#o(";")};case"r:":case"R:":return{kind:"literal",text:`the same as value ${this.#o(";")}`};case"s:":return{kind:"string",text:this.#n('"','";')};case"\
E:":return{kind:"literal",text:this.#n('"','";').replace(":","::")};case"a:":{let o=this.#i(t);return{kind:o.every(([s],r)=>s===String(r))?"list":"object",text:"",members:o}}case"O:":return{kind:"obje\
ct",text:this.#n('"','":'),members:this.#i(t)};case"C:":return{kind:"object",text:this.#n('"','":'),members:[["data",{kind:"string",text:this.#n("{","}")}]]}}throw new SyntaxError("an unknown type")}#i(t){
let n=this.#c();this.#s("{");let o=[],s="\u2026";try{for(;o.length<n;){if(s=this.#u(t+1),o.push([s,this.value(t+1)]),this.#l)return o;s="\u2026"}this.#s("}")}catch(r){if(!this.#a||!(r instanceof SyntaxError))
throw r;this.#l=!0,o.push([s,{kind:"literal",text:"cut off"}])}return o}#u(t){let{text:n}=this.value(t);return n.startsWith("\0")?n.slice(n.lastIndexOf("\0")+1):n}#n(t,n){let o=this.#c();this.#s(t);let s=this.#r(
o);return this.#s(n),s}#c(){let t=this.#o(":");if(!/^\d{1,9}$/.test(t))throw new SyntaxError("no length");return Number(t)}#o(t){let n=this.#r(this.#t.indexOf(t.charCodeAt(0),this.#e)-this.#e);return this.#e++,
n}#s(t){if(this.#r(t.length)!==t)throw new SyntaxError(`no ${t}`)}#r(t){if(t<0||this.#e+t>this.#t.length)throw new SyntaxError("cut off");return ph.decode(this.#t.subarray(this.#e,this.#e+=t))}};var lu="passw(?:or)?d|passphrase|(?<![a-z])(?:pass|pwd|otp|pin|cv[cv])(?![a-z])|secret|token|credential|authorization|cookie|signature|(?:api|access|private)[-_ ]?key|card[-_ ]?number",hh=new RegExp(lu,
"i"),$h=new RegExp(`(?:${lu})[\\w-]{0,32}\\\\*["']?\\s?[=:;]|\\bBearer (?=\\S{16})|://[^/:@\\s]{0,128}:(?=[^/@\\s]{1,256}@)`,"i"),Lr="\u2022\u2022\u2022\u2022\u2022\u2022",Hs=e=>hh.test(e);function qr(e){
let t=$h.exec(e);return t?e.slice(0,t.index+t[0].length)+Lr:e}function no(e){return au(e)??su(e)??{kind:"string",text:e}}function Fr(e){return au(`[${e}]`)?.members?.[0]?.[1]??{kind:"string",text:e}}var js=e=>/^\{"pogodEncrypted":"[^"]*"\}$/.
test(e);function Ar(e){return e.kind==="string"?no(e.text):e}function au(e){if(!/^\s*[[{]/.test(e))return;function t(n,o,s){return typeof o=="string"?{kind:"string",text:o}:typeof o!="object"||o===null?
{kind:"literal",text:s?.source??String(o)}:{kind:Array.isArray(o)?"list":"object",text:"",members:Object.entries(o)}}try{return JSON.parse(e,t)}catch{return}}function Bn(e,t){return e?.members?.find(([
n])=>n===t)?.[1]}var iu=/^\{"uuid":.{0,1000}?,"maxTries":(\d+),/;function cu({payload:e,attempts:t,max_attempts:n=0}){let o=iu.exec(e)?.[1];return n===Number(o)+1&&t<n?n-1:n}var _a=e=>iu.test(e);function cs(e){
if(!e.members)return qr(e.text.slice(0,400)).slice(0,200);let t=e.members.filter(([,n])=>n.text!=="null");return uu(t,0).slice(0,200)}function uu(e,t){return e.slice(0,8).map(([o,s])=>Hs(o)?`${o}: ${Lr}`:
/^\d+$/.test(o)?Bs(Ar(s),t):`${o}: ${Bs(Ar(s),t)}`).join(", ")+(e.length>8?", \u2026":"")}function Bs(e,t=0){let n=a=>a.slice(a.lastIndexOf("\\")+1);if(!e.members)return qr(e.text.slice(0,400)).slice(
0,80);let[o,s]=[Bn(e,"class"),Bn(e,"id")];if(e.text.endsWith("\\ModelIdentifier")&&o&&s)return`${n(o.text)} ${Bs(s,t)}`;if(e.text)return n(e.text);let r=t<2?uu(e.members,t+1):"\u2026";return e.kind===
"list"?`[${r}]`:`{${r}}`}var gh=10*365*86400;function Dr({awaits:e,due_at:t,pushed_at:n}){return!!e&&e.kind!=="sleep"&&!!t&&H(t)-H(n)>=gh}function Vs(e){return e.filter(t=>!t.ended_at||Mo(t)?!1:t.children?t.children.completed===
t.children.total:t.kind!=="signal"||t.timed_out)}var bh=new Map([["step",/^(.*): try (\d+) of job \d+-\d+ failed$/s],["sleep",/^(.*): back-off (\d+) of job \d+-\d+$/s]]);function Mo({kind:e,name:t}){let n=bh.
get(e)?.exec(t);return n?{step:n[1],number:Number(n[2])}:void 0}function fu(e){let n=e.slice(0,5).map(({name:o})=>`\u201C${o}\u201D`);return e.length>5&&n.push(`${T(e.length-5)} more`),new Intl.ListFormat(
"en-GB").format(n)}var zs=e=>e.ended_at??e.started_at??"";function du(e,t){let n=Array.from({length:t.length+1},()=>[]);for(let o of[...e].sort((s,r)=>H(zs(s))-H(zs(r)))){let s=H(zs(o)),r=t.findIndex(
a=>o.ended_at?a>=s:a>s);n[r<0?t.length:r].push(o)}return n}function mu(e){let t=cu(e),n=t&&!_a(e.payload)?e.uncounted_attempts??0:0;return{spent:e.attempts-n,most:t,uncounted:n}}function Ir(e){let{spent:t,most:n,uncounted:o}=mu(e);return n?o?`${t} of ${n}, an\
d ${o} that ${o===1?"does":"do"} not count`:`${t} of ${n}`:`${t}`}function pu(e){let{spent:t,most:n,uncounted:o}=mu(e);return n?o?`${t}/${n} +${o}`:`${t}/${n}`:`${t}`}function hu({payload:e,backoff:t,
max_attempts:n}){let o=t??[];return _a(e)&&o.length+1===n&&o.at(-1)===0?o.slice(0,-1):o}function $u({ended_at:e},t){let n=t.find(o=>o.started_at===e);return n?n.kind==="sleep"?"Went to sleep":"Began t\
o wait":"Postponed"}function gu({ended_at:e},t){return Vs(t).filter(o=>o.kind==="step"||o.kind==="children").findLast(o=>!!o.ended_at&&H(o.ended_at)<=H(e))}function jt({title:e,at:t,tone:n="calm",children:o}){return l`<li class="event-${n}">
		<header>
			<h3>${e}</h3>
			${t&&l`<span class="muted">${Re(H(t))} · <${fe} at=${t} /></span>`}
		</header>
		${o}
	</li>`}function Wr({origin:e}){if(!e)return null;let{kind:t,name:n}=e;return t==="job"?l`by the job <a href=${ot(e)}>${n?l`<${kt} name=${n} />`:e.id}</a>`:t==="schedule"?l`by the schedule <a href=${S(
"schedule",{name:n})}>${n}</a>`:t==="api"&&!n?"through the API":l`${t==="api"?"through the API, by":`by the ${t}`} <code>${n}</code>`}function Br(e){let{data:t}=D(e?"jobs?state=reserved&limit=100":"",$e);return({id:n})=>t?.jobs.find(o=>o.id===n)?.progress}function Pn({of:e,running:t}){if(!e)return null;let{done:n,total:o,message:s}=e,
r=s&&l` · <bdi>${s}</bdi>`;if(o===void 0)return l`<div class="progress">
			${t&&l`<progress key="open" aria-label="Progress"></progress>`}
			<p><b>${Xe(n)}</b> done${r}</p>
		</div>`;let a=n>=o?1:n/o;return l`<div class="progress ${t?"":"resting"}">
		<progress aria-label="Progress" value=${String(a)}></progress>
		<p><b>${xo(a)}</b> · ${Xe(n)} of ${Xe(o)}${r}</p>
	</div>`}var Po=(e="")=>/^remote\/(.+)$/s.exec(e)?.[1],us=(e="")=>e.startsWith("offer/"),Hr=(e="")=>/^(.{0,63}?\/work-[\da-f]{8}(?:-\d+s)?)\/\d+(?::|$)/s.exec(e)?.[1],bu="hears of it only at its next touch or \
step, and may finish its job first.",_u=`A remote worker without a supervisor ${bu}`;function wa(e){return Hr(e)?"Its supervisor kills its process, unless the job ends first.":`A remote worker ${bu}`}
function jr({job:{queue:e,id:t},worker:n,inRow:o}){let s=async()=>(await ke("POST",le("queues",e,"jobs",t,"free"),{worker:n}),{text:"Freed the job."}),r=Hr(n)?"A worker that still lives is ended only \
when its supervisor hears of this":"A worker that still lives is not stopped",a=l`Do this only if <b><bdi>${n}</bdi></b> has vanished. The attempt ends, and another
		worker can take the job. ${r}, so the job may run twice. Laravel counts
		the try, so it fails a job that has no try left.`;return l`<${et} verb="Free job" of=${o?t:void 0} style=${o?"small":""} act=${s}
		ask=${[`Free job ${t}?`,a,"Cancel"]} />`}var wu=new Map([["pause",{label:"Paused",cause:"the end of the pause"}],["hold",{label:"Held",cause:"the end of the queue's hold"}],["concurrency",{label:"Concurrency",cause:"the queue's concurrency l\
imit"}],["rate",{label:"Rate",cause:"the queue's rate limit"}],["group_hold",{label:"Group held",cause:"the end of the group's hold"}],["group_concurrency",{label:"Group concurrency",cause:"the group'\
s concurrency limit"}],["group_rate",{label:"Group rate",cause:"the group's rate limit"}]]),Us=e=>wu.get(e)?.label??e,zr=e=>/concurrency|rate/.test(e)?`${Us(e)} limit`:Us(e),oo=e=>wu.get(e)?.cause??(e||
"a free process");function Vr({total:e,completed:t,failed:n,cancelled:o}){let s=[`${T(t)} of ${T(e)}`];return n&&s.push(`${T(n)} failed`),o&&s.push(`${T(o)} cancelled`),s.join(", ")}var Co=(e,t)=>B(e,`${t} child`,`${t}\
 children`),Gs=(e,t)=>e.reduce((n,o)=>n+(o.children?.[t]??0),0),Js=({steps:e=[]})=>Gs(e,"failed")+Gs(e,"cancelled"),yu=({steps:e,children:t})=>e?Gs(e,"open"):t?.open??0,vu=e=>e.state==="failed"?0:yu(e);
function ku(e){return e.steps?Js(e)?`It runs ${Co(Js(e),Gs(e.steps,"cancelled")?"failed or cancelled":"failed")} again, and keeps the results of ${Co(Gs(e.steps,"completed"),"completed")}.`:"":"If it \
has children, only the failed and the cancelled ones run again."}function xu(e){let t=yu(e);if(e.state==="failed")return t?`It leaves ${Co(t,"open")} to go on.`:"";let n=!e.steps&&!e.children&&!!e.step_count;
return[t>0&&`It cancels ${Co(t,"open")}, and any open descendants.`,!t&&Js(e)>0&&"If it has open descendants, they are cancelled.",n&&"If it has open children, they are cancelled.",e.parent&&"Its pare\
nt counts it as cancelled."].filter(Boolean).join(" ")}var Su=100,_h=600;function Eo({value:e,depth:t=0}){let[n,o]=j(Su),{members:s}=e;if(!s)return l`<${Tu} value=${e} />`;let r=t<4&&s.length<=24,a=e.text.endsWith("\\Messenger\\Envelope")?"stamps":void 0,
i=()=>o(n+10*Su);return l`<ul>
		${s.slice(0,n).map(([c,f])=>l`
			<${wh} name=${c} value=${f} depth=${t} open=${r&&c!==a} />
		`)}
		${s.length>n&&l`<li>
			<button class="link" onClick=${i}>${T(s.length-n)} more</button>
		</li>`}
		${s.length===0&&l`<li class="muted">empty</li>`}
	</ul>`}function wh({name:e,value:t,depth:n,open:o}){let s=at(()=>Ar(t),[t]),[r,a]=j(o&&(n<2||(s.members?.length??0)<=8)),[i,c]=j(!1),f=l`<bdi class="name">${e}</bdi>`;if(Hs(e)&&!i&&s.text!=="null")return l`<li>
			${f} ${Lr} <button class="link" aria-label="Show ${e}" onClick=${()=>c(!0)}>Show</button>
		</li>`;if(!s.members)return l`<li>${f} <${Tu} value=${s} revealed=${i} /></li>`;let m=B(s.members.length,s.kind==="list"?"item":"key");return s.members.length===0?l`<li>${f} <span class="muted">${s.
text||"empty"}</span></li>`:l`<li>
		<details open=${r} onToggle=${p=>a(p.currentTarget.open)}>
			<summary>${f} <span class="muted">${s.text||m}</span></summary>
			${r&&l`<${Eo} value=${s} depth=${n+1} />`}
		</details>
	</li>`}function Tu({value:{kind:e,text:t},revealed:n=!1}){let[o,s]=j(!1),r=t.slice(0,_h),a=o?t:n?r:qr(r);return l`<bdi class=${e}>${a||'""'}</bdi>
		${a!==t&&l`${" "}<button class="link" onClick=${()=>s(!0)}>Show all</button>`}`}var Qs=5,yh=100,vh=4096;function $n({name:e}){return l`<bdi class="step-name">${e}</bdi>`}function Ks({awaits:{kind:e,name:t}}){let n=Mo({kind:e,name:t});return n?l`Waits for try ${n.number+1} of <${$n} name=${n.
step} />`:e==="children"?l`Waits for the children of <${$n} name=${t} />`:l`${e==="sleep"?"Sleeps at":"Waits for the signal"} <${$n} name=${t} />`}function ya({job:e}){return!e.due_at||Dr(e)?"without \
a time-out":l`until ${Re(H(e.due_at))} (<${fe} at=${e.due_at} />)`}function va({name:e,counts:t}){return l`<p><a href=${xe({step:e,state:"",from:""})}>${Vr(t)}</a></p>`}function Ou({steps:e}){let[t,n]=j(
!1),o=a=>a.map(i=>l`<${kh} key="${i.kind} ${i.name}" step=${i} />`),s=e.length>3*Qs,r=e.slice(Qs);return l`${o(e.slice(0,Qs))}
		${s&&l`<li class="fold">
			<button class="link" aria-expanded=${t} onClick=${()=>n(!t)}>
				${t?"Hide":"Show"} ${B(r.length-Qs,"more step")}
			</button>
		</li>`}
		${o(s&&!t?r.slice(-Qs):r)}`}function kh({step:e}){let[t,n]=xh(e),o=Mo(e),s=l`<span class="muted">${t}</span> <${$n} name=${o?.step??e.name} />`,r=o?Th:Oh;return l`<${jt} title=${s} at=${zs(e)} tone="${n} step">
		<p class="muted">${Sh(e)}${e.sent_by&&l`, sent <${Wr} origin=${e.sent_by} />`}</p>
		${e.result&&e.result!=="null"&&l`<${r} step=${e} text=${e.result} />`}
		${e.children&&l`<${va} name=${e.name} counts=${e.children} />`}
		${e.pushed_count>0&&l`<${Mh} step=${e} />`}
	<//>`}function xh({kind:e,name:t,children:n,ended_at:o,timed_out:s}){let r=Mo({kind:e,name:t});return r?e==="step"?[`Failed try ${r.number} of`,"bad"]:["Back-off of","calm"]:n?.failed||n?.cancelled?[
"Children of","bad"]:n?["Children of",n.open?"accent":"good"]:e==="step"?["Step","good"]:e==="sleep"?["Sleep",o?"calm":"warn"]:o&&!s?["Signal","accent"]:["No signal","warn"]}function Sh({kind:e,started_at:t,
ended_at:n,until:o,timed_out:s}){if(e==="step"||e==="children"&&!n)return"";if(!t)return"came before any wait for it";if(!n)return"was cut off, because the job expired";let r=ve(H(n)-H(t));if(e==="chi\
ldren")return`${s?"timed out":"ended"} after ${r}`;let a=!o||H(n)<H(o)?", ended early by \u201CRun now\u201D":"";return e==="sleep"?`slept for ${r}${a}`:s?`timed out after ${r}${a}`:`came after a wait\
 of ${r}`}function Th({text:e}){return js(e)?l`<p class="result muted">Error encrypted</p>`:l`<p class="why">${e.startsWith('"')?JSON.parse(e):e}</p>`}function Oh({step:{kind:e,name:t},text:n}){let[o,
s]=j(!1),r=e==="signal"?"Value":"Result",a=n.length>vh||Hs(t),i=at(()=>a&&!o?void 0:Fr(n),[n,a&&!o]),c=at(()=>a||!i?.members?Qt(new Blob([n]).size):cs(i)||"empty",[n,a]);return js(n)?l`<p class="result muted">${r} encrypted</p>`:
i&&!a&&!i.members&&n.length<=yh?l`<p class="result">
			<span class="muted">${r} </span><span class="tree"><${Eo} value=${i} /></span>
		</p>`:l`<details class="result" onToggle=${m=>s(m.currentTarget.open)}>
		<summary>${r} <bdi>${c}</bdi></summary>
		${o&&l`<div class="tree" tabindex="0" role="group" aria-label="${r} of ${t}">
			<${Eo} value=${i} />
		</div>`}
	</details>`}function Mh({step:{pushed:e,pushed_count:t}}){return l`<p class="pushed muted">
		<span>Pushed </span>
		${e.map(n=>l`<a class="tag" href=${ot(n)}>
			<bdi>${n.queue}</bdi> <span class="muted">${n.id}</span>
			${n.duplicate&&l`<span> had the key, so no job was pushed</span>`}
		</a>`)}
		${t>e.length&&l`<span> and ${T(t-e.length)} more</span>`}
	</p>`}var Mu=10,Pu={failed:["Failed","bad"],cancelled:["Cancelled","warn"],open:["Open","calm"],completed:["Completed","good"]};function Ur({parent:{queue:e,id:t,step:n,key:o}}){return l`Child of <a href=${S(
"job",{queue:e,id:t,step:n})}>job ${t}</a> as <${$n} name=${o} />`}function ka({of:e}){return l`<div class="progress tally ${e.open?"":"resting"}">
		<progress aria-label="Completed children" value=${String(e.total?e.completed/e.total:1)}></progress>
		<p>${Vr(e)}</p>
	</div>`}function Cu({job:e,params:t}){let n=e.steps?.filter(s=>s.children)??[],o=n.find(({name:s})=>s===t.step)??n.at(-1);return o&&l`<${Ph} key=${o.name} job=${e} step=${o} params=${t} />`}function Ph({
job:e,step:{name:t,children:n,ended_at:o},params:s}){let{state:r=""}=s,a=Et(s),i=le("queues",e.queue,"jobs",e.id,"children"),c=n.open>0||e.state==="ready"||e.state==="reserved",m=D(re(i,{name:t,state:r,
offset:a,limit:Mu}),c?$e:je),h=m.data?.counts??n,p=m.data?.children??[],b=[["","All"],...Object.entries(Pu).map(([M,[N]])=>[M,N])],y=h[r||"total"]??0,v=!o&&h.failed>0&&l`<${Nh} path=${i} name=${t} failed=${h.
failed} />`;return l`<${A} title=${l`<span>Children of <${$n} name=${t} /></span>`} aside=${v}>
		<div class="inside family">
			<${ka} of=${h} />
			<${Mn} label="State of the children" options=${b} param="state" value=${r} />
			${m.data&&p.length===0&&l`<p class="muted">No child matches.</p>`}
		</div>
		${!m.data&&l`<${ee} of=${m} />`}
		${p.length>0&&l`<${_e} label="Children" columns=${Ch} rows=${p}
			id=${M=>M.key} />`}
		<${Nt} from=${a} total=${y} size=${Mu} />
	<//>`}var Ch=[{title:"Child",cell:e=>l`<${Eh} child=${e} />`},{title:"Queue",style:"w9 medium muted",cell:e=>e.queue}];function Eh({child:e}){let{state:t,job_state:n,reason:o}=e,[s,r]=Pu[t],a=l`<bdi>${e.
key||e.id}</bdi>`;return l`<div class="with-badge">
			${n?l`<a class="row" href=${ot(e)}>${a}</a>`:l`<span class="gone">${a}</span>`}
			<${ie} tone=${r}>${t==="open"&&n?hn[n]:s}<//>
		</div>
		${o&&l`<p class="remark bad">${Kt(o)}</p>`}
		${!n&&l`<p class="muted">Its job is no longer kept.</p>`}`}function Nh({path:e,name:t,failed:n}){let o=async()=>{let{count:s}=await ke("POST",`${e}/retry`,{name:t}),r=s<n?` ${T(n-s)} had no failed j\
ob, or a unique key that is taken.`:"";return{text:`Retried ${Co(s,"failed")}.${r}`,bad:s===0}};return l`<${et} verb="Retry ${Co(n,"failed")}" style="small primary" act=${o} />`}function so({label:e,of:t,style:n,...o}){return nt()?l`<button class=${n} aria-label="${e} ${t}" onClick=${()=>So(r=>l`<${Rh} ...${o} close=${r} />`)}>${e}</button>`:null}function Rh({title:e,verb:t,act:n,
children:o,close:s}){let[r,a]=j(!1),[i,c]=j("");async function f(m){if(m.preventDefault(),r)return;let h=m.target,p=Object.fromEntries([...new FormData(h)].map(([b,y])=>[b,String(y).trim()]));a(!0);try{
let b=await n(p);da(typeof b=="string"?{text:b}:b),h.isConnected&&s()}catch(b){let y=he(ct(b).message);h.isConnected?c(y):da({text:y,bad:!0})}a(!1),rs()}return l`<form onSubmit=${f}>
		<h2 id="question">${e}</h2>
		${o}
		${i&&l`<div role="alert"><${Q} tone="bad">${i}<//></div>`}
		<div class="actions">
			<button type="button" onClick=${s}>Cancel</button>
			<button class="primary" aria-disabled=${r}>${t}</button>
		</div>
	</form>`}function Hn({label:e,children:t}){return l`<label class="field"><span>${e}</span>${t}</label>`}var Ah=[60,300,900,3600,4*3600,12*3600,86400,7*86400];function Ys(){let[e,t]=j("900");return l`<${Hn} label="How long">
		<select name="for" value=${e} onChange=${o=>t(o.currentTarget.value)}>
			${Ah.map(o=>l`<option value=${o}>${De(o)}</option>`)}
		</select>
	<//>`}function Eu({state:e,stopping:t,awaits:n,step_count:o}){return o!==void 0&&e!=="completed"&&!t&&n?.kind!=="children"}function xa({job:{id:e,queue:t,awaits:n},label:o,style:s}){let r=n?.kind==="signal"?
n.name:"";async function a({name:i,value:c}){let f=i===r.replace(/[\r\n]/g,"").trim()?r:i,m=await ke("POST",le("queues",t,"signals"),Lh(e,f,c));return m.duplicate?`The job has the signal \u201C${f}\u201D a\
lready, and keeps its first value.`:m.woken?`The signal \u201C${f}\u201D has woken the job.`:`The job does not wait for \u201C${f}\u201D now. It keeps the signal until it does.`}return l`<${so} label=${o} of="to job ${e}" style=${s} title="Signal job ${e}"
			verb="Send" act=${a}>
		<${Hn} label="Name">
			<input name="name" required defaultValue=${r} autocomplete="off" autocapitalize="off" />
		<//>
		<${Hn} label="Value as JSON (optional)">
			<textarea name="value" rows="3" placeholder="true" spellcheck=${!1} autocapitalize="off"></textarea>
		<//>
		<p class="muted">The first signal of a name counts. It cannot be taken back.</p>
	<//>`}function Lh(e,t,n){let o=n||"true";try{JSON.parse(o)}catch{throw new qn(400,'The value is not JSON. Write it like 42, "a text" or {"by": "post"}.')}return`{"job":${JSON.stringify(e)},"name":${JSON.
stringify(t)},"value":${o}}`}function Sa({steps:e,step_count:t=0}){return e?Vs(e).length>0||e.some(n=>n.children):t>0}function Nu({job:e,retry:t,style:n}){let{id:o,steps:s}=e,r=fu(Vs(s??[])),a=r?l`<bdi>${r}</bdi>`:
"all that it has finished",i=Js(e)?"Retry with failed children\u2026":"Retry\u2026",c=s?.some(f=>f.children)?"All children and other jobs":"Jobs";return l`<${so} label=${i} of="job ${o}" style=${n} title="Retry job ${o}?" verb="Retry"
			act=${f=>t(f.route)}>
		<div class="options" role="radiogroup" aria-label="Where it begins">
			<label class="option">
				<input type="radio" name="route" value="retry" defaultChecked />
				<b>From the failed step</b>
				<span class="muted">
					It skips ${a}. The step that failed runs again, and then the rest. ${ku(e)}
				</span>
			</label>
			<label class="option">
				<input type="radio" name="route" value="restart" />
				<b>From the start</b>
				<span class="muted">
					It repeats ${a}. ${c} that a step has pushed are pushed again. Only signals are kept.
				</span>
			</label>
		</div>
	<//>`}function Ru({kind:e,name:t}){let n=Mo({kind:e,name:t});return n?["End the back-off now?",`The step \u201C${n.step}\u201D gets its next try.`,"Cancel"]:e==="sleep"?["End the sleep now?",`The sle\
ep \u201C${t}\u201D ends, and the job goes on.`,"Cancel"]:["Time the wait out now?",`The wait for \u201C${t}\u201D times out. The job goes on without that signal, and refuses it if it comes.`,"Cancel"]}var qh={ready:"calm",delayed:"calm",reserved:"accent",failed:"bad",completed:"good"};function Gr({job:{state:e,stopping:t,stopped:n,worker:o}}){return t||n?l`<${ie} tone="warn">${n?"Stopped":"Stopping"}<//>`:
us(o)?l`<${ie} tone="calm">Offered<//>`:l`<${ie} tone=${qh[e]}>${hn[e]}<//>`}function Au({job:e,onGone:t}){let{id:n,queue:o,stopped:s}=e,r=async()=>(t(ot(await ke("POST",le("queues",o,"jobs",n,"rerun")))),
{text:"It runs again, as a new job."}),a=s?"It starts from the beginning, and repeats what it did before it was stopped.":"It is completed, and will do all its work a second time. It also counts again\
 for a batch or a chain.",i=Sa(e)?" All its steps run again, and push their jobs again. It keeps its signals.":"";return l`<${et} verb="Run again" act=${r} ask=${[`Run job ${n} again?`,a+i,"Cancel"]} />`}
function Jr({job:e,inRow:t,onGone:n}){let{id:o,queue:s,state:r,stopping:a,awaits:i}=e,c=r==="reserved"&&Po(e.worker),f=vu(e)>0,m=async(G="retry")=>{let L=await ke("POST",le("queues",s,"failed",o,G));return n?.(
ot(L)),{text:"Retried as a new job.",href:n?void 0:ot(L)}},h=async()=>(await ke("POST",le("queues",s,"jobs",o,"run")),{text:"The job is ready, and runs when a process is free."}),p=async()=>(await ke(
"DELETE",le("queues",s,r==="failed"?"failed":"jobs",o))).stopping?{text:`The job was asked to stop.${c?` ${wa(c)}`:""}`}:(n?.(),{text:f?"Deleted the job. Its open children are being cancelled.":"Delet\
ed the job."}),b=t?`job ${o}`:void 0,y=t?"small":"primary",v=r==="reserved"?"Stop":"Delete",M=c?`It is not tried again. ${wa(c)}`:"It is interrupted, and not tried again.",N=r==="reserved"?M:"This can\
not be undone.",k=Sa(e)?l`<${Nu} job=${e} style=${y} retry=${m} />`:l`<${et} verb="Retry" of=${b} style=${y} act=${m} />`,C=i?.kind==="signal",P=r==="delayed"&&i?.kind!=="children"&&!(C&&t);return l`${r===
"failed"&&k}
		${C&&l`<${xa} job=${e} label=${t?"Signal\u2026":"Send a signal\u2026"} style=${y} />`}
		${P&&l`<${et} verb="Run now" of=${b} style=${C?"":y} act=${h}
			ask=${i?Ru(i):void 0} />`}
		${!C&&!t&&Eu(e)&&l`<${xa} job=${e} label="Send a signal…" />`}
		${c&&!t&&l`<${jr} job=${e} worker=${c} />`}
		${r!=="completed"&&!a&&l`
			<${et} verb=${f?`${v} and cancel children`:v} of=${b} style=${t?"plain":""}
					act=${p} ask=${[`${v} job ${o}?`,`${N} ${xu(e)}`]}>
				${t?l`<${Ht} name="delete" />`:void 0}
			<//>
		`}`}var Fh=262144,Lu=String.raw`"((?:[^"\\]+|\\u\w{4}|\\[^u])*)`,Dh=new RegExp(String.raw`^\{"uuid":.*?"data":\{"commandName":"[^"]*","command":${Lu}`),Ih=new RegExp(String.raw`^\{"messenger":1,"(php|body|base64)":${Lu}`),
Wh=new RegExp("^(?:connection|queue|delay|afterCommit|middleware|chained|chain(?:Connection|Queue|CatchCallbacks)|batchId|messageGroup|deduplicator|debounceOwner|uniqueLockOwner|tries|timeout|backoff|\
maxExceptions|pogodHandle)$"),Bh=/^Illuminate\\.*\\SendQueued(Mailable|Notifications)$/,Hh=/^\{"message":\{.*"(textCharset|htmlTemplate)":/,jh=new Map([["Symfony\\Component\\Mime\\Email",["text","","h\
tml","","attachments"]],["Symfony\\Bridge\\Twig\\Mime\\TemplatedEmail",["htmlTemplate","textTemplate","context"]]]);function Ma(e){let t=e.slice(0,Fh),n=Dh.exec(t)?.[1];if(n)return Uh(Ta(n));let[,o,s=""]=Ih.
exec(t)??[];if(s.startsWith("TzozNjpc"))return{kind:"literal",text:"binary",heading:[]};if(o==="body")return Vh(Ta(s));let r=Bn(ba(Ta(s)),"message");return r?.text!=="Symfony\\Component\\Mailer\\Messenge\
r\\SendEmailMessage"?r:Kh(Bn(r,"message")??r)}function qu(e,t=[]){let n=Ma(e);return n?.heading?cs(Pa(zh(n.heading,t))):n?cs(n):e.startsWith('{"messenger":1,')?"":cs(no(e))}var Fu=e=>e.filter(([t,n])=>/^(to|cc|bcc|subject)$/.
test(t)||Du(n));function zh(e,t){let n=t.filter(o=>o.startsWith("to:")).map(o=>o.slice(3));return n.length===0||e.some(([o])=>o==="to")?e:[["to",{kind:"string",text:n.join(", ")}],...e]}var Vh=e=>Hh.test(
e)?{...no(e),heading:[]}:no(e),Ta=e=>Bn(no(`["${e}"]`),"0")?.text??"",Pa=e=>({kind:"object",text:"",members:e}),Oa=(e=[])=>e.filter(([,{kind:t,text:n,members:o}])=>t==="literal"?n!=="null":n!==""||o?.
length!==0);function Uh(e){if(e.startsWith("eyJpdiI6"))return{kind:"literal",text:"encrypted"};let t=ba(e);if(!t?.members)return;let n=Qh(t),o=Pa(n.map(([s,r])=>[s,Gh(r)]));return Bh.test(t.text)?{...o,
heading:Fu(n)}:o}var Du=({kind:e,text:t})=>e==="object"&&t.endsWith("\\ModelIdentifier"),Gh=e=>Du(e)?{kind:"literal",text:Bs(e)}:e,Jh=([e,{text:t}])=>Wh.test(e)||e==="job"&&t==="null";function Qh(e){let{
text:t,members:n=[]}=e,o=s=>Oa(Bn(e,s)?.members);switch(t){case"Illuminate\\Mail\\SendQueuedMailable":return o("mailable");case"Illuminate\\Broadcasting\\BroadcastEvent":return o("event");case"Illumin\
ate\\Notifications\\SendQueuedNotifications":return[...o("notification"),...n.filter(([s])=>/^(notifiables|channels)$/.test(s))];case"Illuminate\\Events\\CallQueuedListener":{let s=o("data");return s.
length===1&&s[0][1].members?Oa(s[0][1].members):s}}return n.filter(s=>!Jh(s))}function Kh(e){let n=(Bn(Iu(e),"headers")?.members??[]).map(([a,i])=>[a,{kind:"string",text:Wu(i).join(", ")}]),o=jh.get(e.
text),s=o?Oa(e.members).map(([a,i])=>[o[Number(a)],i]):[["message",e]],r=Fu(n).filter(([,{text:a}])=>a);return{...Pa([...n,...s.filter(([a])=>a)]),heading:r}}function Iu(e){let t=Bn(e,"0");if(t?.text===
"Symfony\\Component\\Mime\\Header\\Headers")return t;let n=e.members?.findLast(([,{kind:o}])=>o==="list");return n&&Iu(n[1])}function Wu({members:e=[]}){return e.flatMap(([t,n])=>n.kind==="string"&&/^(value|address|date|\d+)$/.
test(t)?[n.text]:Wu(n))}function Bu({job:{payload:e,payload_bytes:t},kept:n}){let[o,s]=j(!1),[r,a]=j(!1),i=at(()=>Ma(e),[e]),c=at(()=>i&&!r?i:no(e),[e,r]),f=l`${n<t?`the first ${Qt(n)} of ${Qt(t)}`:Qt(t)}
		${i&&!o&&l`
			<button class="link" onClick=${()=>a(!r)}>${r?"Own data":"Whole"}</button>
		`}
		<button class="link" onClick=${()=>s(!o)}>${o?"Show as a tree":"Show as text"}</button>`;return l`<${A} title="Payload" aside=${f}>
		${n<t&&l`<${Q} tone="calm">The rest was not kept, so this job cannot run again as it is.<//>`}
		${o?l`<${To} label="Payload">${e}<//>`:l`<div class="tree"><${Eo} key=${r} value=${c} /></div>`}
	<//>`}function Hu({text:e}){let t=at(()=>Fr(e),[e]);return l`<${A} title="Result">
		${js(e)?l`<p class="inside muted">It is encrypted. Only the application can read it.</p>`:l`<div class="tree"><${Eo} value=${t} /></div>`}
	<//>`}function ju({job:{queue:e,id:t,worker:n},take:o}){if(us(n))return null;let s=le("queues",e,"jobs",t),r=!!Po(n);return l`<div class="running">
		<${t$} path="${s}/output" remote=${r} />
		${!r&&l`<${Yh} path="${s}/stack" take=${o} />`}
	</div>`}function Ca(){return l`<p class="muted">Nothing was logged to pogod.</p>`}function Yh({path:e,take:t}){let[n,o]=j(Number(t)),[s,r]=j({request:0});Ct(()=>{if(n===0)return;let p=new AbortController;
return On(e,p.signal).then(b=>r({request:n,stack:b}),b=>p.signal.aborted||r({request:n,problem:ct(b).message})),()=>p.abort()},[e,n]);let{stack:a,problem:i}=s,c=s.request!==n,f=i??a?.unavailable,h=l`<button class="small" aria-disabled=${c} onClick=${()=>c||
o(n+1)}>
		${s.request===0?"Show the stack":"Look again"}
	</button>`;return l`<${A} title="Where it is now" aside=${h}>
		<div class="inside" aria-live="polite" aria-busy=${c}>
			${s.request===0&&l`<p class="muted">
				${c?"Asking its process\u2026":"Its PHP stack shows the line. The job is not disturbed."}
			</p>`}
			${f&&l`<${Q} tone="warn">There is no stack: ${f}.<//>`}
			${a&&!f&&l`<${Zh} stack=${a} />`}
		</div>
		${a&&!f&&l`<${Xh} stack=${a} />`}
	<//>`}var zu=({file:e})=>e!==""&&!e.includes("/vendor/");function Zh({stack:{frames:e,at:t,approximate:n}}){let o=e.find(zu)??e.find(({file:r})=>r),s=o&&l`${o===e[0]?" at ":", called from "}
		<b><bdi>${o.file.split("/").at(-1)}</bdi>, line ${o.line}</b>`;return l`<p class="place">In <code>${e[0].function}</code>${s}</p>
		<p class="muted">Seen <${fe} at=${t} />.${n&&" The job may be further on than this line."}</p>`}function Xh({stack:{frames:e,cut:t}}){return l`<div class="inside"><div class="frames" tabindex="0" role="group" aria-label="Stack">
		<ol>
			${e.map(n=>l`<li class=${zu(n)?"own":""}>
				<bdi>${n.function}</bdi>
				${n.file&&l`<bdi class="muted">${n.file}:${n.line}</bdi>`}
			</li>`)}
		</ol>
		${t&&l`<p class="muted">The outer frames are left out.</p>`}
	</div></div>`}var e$=8;function t$({path:e,remote:t}){let{data:n,problem:o}=D(e,$e),s=n?.output.replace(/\x1b\[[\d;]*m/g,"").trimEnd(),r=be(null),a=be(!0);Fe(()=>{a.current&&r.current?.scrollTo(0,r.current.
scrollHeight)},[s]);let i=()=>{let{scrollHeight:h=0,scrollTop:p=0,clientHeight:b=0}=r.current??{};a.current=h-p-b<e$},c=!(t&&n?.running)&&n?.unavailable,f=n?c&&`No output can be shown: ${c}`:o?.message,
m=f?l`<p class="muted">${he(f)}</p>`:n&&l`<${Ca} />`;return l`<${A} title="Output so far"><div class="inside">
		${s?l`<pre ref=${r} onScroll=${i} tabindex="0" role="group"
				aria-label="Output so far">${s}</pre>`:m}
	</div><//>`}var n$=65536,o$=262144,s$=256;function Vu({payload:e,state:t,progress:n,result:o="",steps:s=[]}){return e.length+o.length>n$?t==="reserved"&&n?Se:je*4:s.reduce((a,i)=>a+s$+(i.result?.length??0),0)<=o$?
$e:t==="ready"||t==="reserved"?Se:je}function Uu({params:e}){let{queue:t="",id:n="",stack:o}=e,[s,r]=j($e),a=D(le("queues",t,"jobs",n),s),i=is(),{data:c,problem:f}=a,m=at(()=>new Blob([c?.payload??""]).
size,[c?.payload]);if(c&&Vu(c)!==s&&r(Vu(c)),!c||f?.status===404){let N=l`<${A}>
			<${te} title="This job is no longer here">
				It was deleted, or completed and not kept.
				See <a href=${S("jobs",{queue:t})}>the other jobs of ${t}</a>.
			<//>
		<//>`;return l`<${de} title="Job ${n}" above=${["Jobs",S("jobs")]} />
			${f?.status===404?N:l`<${ee} of=${a} />`}`}let h=S("jobs",{queue:t,state:c.state}),p=[c.stopped?`Jobs of ${t}`:`${hn[c.state]} in ${t}`,h],b=l`<${Gr} job=${c} />`,y=m>=c.payload_bytes,v=location.hash,
M=N=>{location.hash===v&&ko(N??h)};return l`<${de} title=${c.name||`Job ${c.id}`} above=${p} badge=${b}>
			<${Jr} job=${c} onGone=${M} />
			${c.state==="completed"&&y&&l`<${Au} job=${c} onGone=${M} />`}
		<//>
		${c.id!==n&&l`<${Q} tone="calm">
			Job <code>${n}</code> was retried. This is its newest job, <code>${c.id}</code>.
		<//>`}
		${c.dead_letter&&l`<${Q} tone="calm">
			pogod has pushed this job to report a failed job. Its payload says which one.
		<//>`}
		${c.parent&&l`<${Q} tone="calm">
			<${Ur} parent=${c.parent} />, in its step <${$n} name=${c.parent.step} />.
		<//>`}
		${c.awaits&&l`<${Q} tone="calm"><${Ks} awaits=${c.awaits} /> <${ya} job=${c} />.<//>`}
		${c.progress&&l`<${A} title=${c.state==="reserved"?"Progress":"Last progress"}>
			<div class="inside"><${Pn} of=${c.progress} running=${c.state==="reserved"} /></div>
		<//>`}
		${c.result&&l`<${Hu} text=${c.result} />`}
		${c.state==="reserved"&&l`
			<${ju} key="${c.id} ${c.reserved_at}" job=${c} take=${!!o} />
		`}
		<${Cu} job=${c} params=${e} />
		<div class="job">
			<${A} title="Time line"><${i$} job=${c} nameOf=${i} /><//>
			<div class="stack">
				<${Bu} job=${c} kept=${m} />
				<${A} title="Details"><${r$} job=${c} /><//>
			</div>
		</div>`}function r$({job:e}){let t=e.state==="reserved"&&Hr(Po(e.worker));return l`<${Yt} rows=${[["Id",l`<code>${e.id}</code>`],["Retry of",e.original_id!==e.id&&l`<code>${e.original_id}</code>`],[
"Payload",e.payload_corrected&&"corrected by an admin"],["Name",e.name&&l`<a href=${S("name",{name:e.name})}><${kt} name=${e.name} /></a>`],["Queue",l`<a href=${S("queue",{name:e.queue})}>${e.queue}</a>`],
["Group",e.group&&l`
			<a href=${S("jobs",{queue:e.queue,group:e.group})}><bdi>${e.group}</bdi></a>
		`],["Supervisor",t&&l`
			<a href=${S("workers",{match:t})}><bdi>${t}</bdi></a>
		`],["Tags",e.tags.length>0&&l`<div class="tags"><${Qc} tags=${e.tags} /></div>`],["Priority",e.priority],[e.original_id===e.id?"Attempts":"Attempts of this retry",Ir(e)],["At most once",e.at_most_once&&
"yes"],["Time-out",e.timeout&&ve(e.timeout)],["Back-off",hu(e).map(ve).join(", ")],["Expires",e.expires_at&&l`<${fe} at=${e.expires_at} />`],["Unique key",e.unique_key]]} />`}var l$=new Map([["acked",
["was acked","good"]],["failed",["failed","bad"]],["error",["threw an error","bad"]],["timed_out",["timed out","bad"]],["crashed",["crashed its process","bad"]],["released",["was released","warn"]],["\
unsettled",["ended without an ack","warn"]],["interrupted",["was interrupted","warn"]],["stopped",["was stopped","warn"]]]),[Gu,a$]=[-1/0,1/0];function i$({job:e,nameOf:t}){let{trail:n=[],steps:o=[],awaits:s}=e,
r={nameOf:t,steps:o},a=(m,h)=>[m.id===e.original_id?Gu:H(m.pushed_at),l`<${f$} key=${m.id} job=${e} of=${m} before=${h} />`],i=[...Ea(e.trail_omitted,"earlier job"),...n.flatMap((m,h)=>[a(m,n[h-1]),...d$(
m,r)]),a(e,n.at(-1)),...c$(e,r)],c=o.filter(({kind:m,name:h})=>m!==s?.kind||h!==s.name),f=du(c,i.map(([m])=>m));return l`<ol class="timeline">
		${f.flatMap((m,h)=>[m[0]&&l`<${Ou} key="${m[0].kind} ${m[0].name}" steps=${m} />`,i[h]?.[1]])}
	</ol>`}function Ea(e,t){return e>0?[[Gu,l`<${jt} title="${B(e,t)}, not kept" />`]]:[]}function c$(e,t){let{history:n,state:o,ended_at:s}=e,r=n.at(-1),a=(n[0]?.attempt??1)-1,i=!!r?.reason&&e.reason.startsWith(
r.reason.slice(0,200)),c=Ea(a,"earlier attempt");for(let[f,m]of n.entries()){let h=n[f-1]?.ended_at??(a?void 0:e.pushed_at),p=m===r?{...m,reason:i?e.reason:m.reason,output:e.output||m.output}:m;c.push(
[H(m.ended_at),l`
			<${Qu} key="${e.id} ${f}" ...${t} open=${m===r} after=${h} attempt=${p} />
		`])}return o==="failed"&&s&&c.push([H(s),l`<${jt} title="The job failed" at=${s} tone="bad">
			${!i&&l`<${No} text=${e.reason} open />`}
		<//>`]),[...c,[a$,l`<${u$} job=${e} nameOf=${t.nameOf} />`]]}function u$({job:e,nameOf:t}){let{state:n,awaits:o}=e;if(o){let s=e.steps?.find(({kind:a,name:i})=>a===o.kind&&i===o.name)?.started_at,r=l`<span class="muted"><${Ks} awaits=${o} /></span>`;
return l`<${jt} title=${r} at=${s} tone="accent">
			<p class="muted"><${ya} job=${e} /></p>
			${e.children&&l`<${va} name=${o.name} counts=${e.children} />`}
		<//>`}return n==="ready"?l`<${jt} title="Waits for ${oo(e.waits_for)}" tone="accent" />`:n==="delayed"?l`<${jt} title="Due" at=${e.due_at} tone="accent" />`:us(e.worker)?l`<${jt} title="Offered to a remote worker" tone="accent" />`:
n==="reserved"&&l`
		<${jt} title="Attempt ${e.attempts} is running" at=${e.reserved_at} tone="accent">
			<p class="muted">
				for ${st(e.reserved_at??e.pushed_at)}, in ${Ju(e.worker,e.reserved_by,t)}
			</p>
			${e.lease_ends_at&&l`<p class="muted">
				It times out <${fe} at=${e.lease_ends_at} />. A remote worker’s stack is unavailable.
			</p>`}
		<//>
	`}function Ju(e,t,n){let o=Po(e);return o?l`the remote worker <bdi>${o}</bdi>`:`${e} on ${n(t)}`}function f$({job:e,of:{id:t,pushed_at:n},before:o}){let s=l`as job <code>${t}</code> `;if(t===e.original_id)
return l`<${jt} title="Pushed" at=${n}>
			<p class="muted">${t!==e.id&&s}<${Wr} origin=${e.origin} /></p>
		<//>`;let r=!o||o.outcome==="failed"?"Retried":"Run again";return l`<${jt} title=${o?.corrected?`${r} with a corrected payload`:r} at=${n} tone="accent">
		<p class="muted">${s}</p>
	<//>`}function d$(e,t){let{history:n,reason:o}=e,s=n[0]?n[0].attempt-1:e.attempts,r=n.at(-1)?.reason.startsWith(o),a=Ea(s,"attempt");for(let[i,c]of n.entries())a.push([H(c.ended_at),l`
			<${Qu} key="${e.id} ${i}" ...${t} open=${!1} attempt=${c}
				after=${n[i-1]?.ended_at??(s?void 0:e.pushed_at)} />
		`]);return e.outcome==="failed"&&a.push([H(e.ended_at),l`<${jt} title="The job failed" at=${e.ended_at} tone="bad">
			${!r&&l`<${No} text=${o} />`}
		<//>`]),a}function Qu({attempt:e,after:t,open:n,nameOf:o,steps:s}){let r=e.outcome==="released"?Bc(e.output):void 0,{reason:a,output:i}=r?.reason?r:e,[c,f]=l$.get(r?.reason?"error":e.outcome)??[e.outcome,
"calm"],m=ve(H(e.ended_at)-H(e.started_at)),h=e.outcome==="postponed"&&", and spent no attempt",p=h?$u(e,s):`Attempt ${e.attempt} ${c}`,b=t&&!s.some(y=>y.started_at)?H(e.started_at)-H(t):0;return l`<${jt} title=${p} at=${s.
length?e.ended_at:e.started_at} tone=${f}>
		<p class="muted">
			${b>=1&&`began ${De(b)} later, `}ran ${m} in ${Ju(e.worker,e.node,o)}${h}
		</p>
		${!h&&e.outcome!=="acked"&&l`<${m$} attempt=${e} steps=${s} />`}
		<${No} text=${a} open=${n} />
		<${Zs} text=${i} open=${n} />
		${n&&!h&&!e.output&&l`<${Ca} />`}
	<//>`}function m$({attempt:e,steps:t}){if(e.failed_step)return l`<p>The step <${$n} name=${e.failed_step} /> has thrown.</p>`;let n=gu(e,t);return n&&l`<p class="muted">The last finished step was <${$n} name=${n.
name} />.</p>`}function No({text:e,open:t}){let[n,...o]=e.replace(/^Laravel: /,"").split(`
`),s=o.join(`
`).replace(/^Stack trace:\n/,"").trimEnd();return l`${n&&l`<p class="why">${n}</p>`}
		${s&&l`<details open=${t}>
			<summary>Stack trace</summary>
			<${To} label="Stack trace">${s}<//>
		</details>`}`}function Zs({text:e,open:t}){let n=e.replace(/\x1b\[[\d;]*m/g,"").trimEnd();return n&&l`<details open=${t}>
		<summary>Output</summary>
		<${To} label="Output">${n}<//>
	</details>`}function ro(e){let[t,n]=j(!1),o=D(e?re("jobs/reasons",e):"",t?300:Se);return Ct(()=>n(o.data?.complete===!1&&!o.problem),[o.data,o.problem]),o}function lo({polled:e,filter:t,most:n=6}){let[o,s]=j(!1),
{reasons:r=[],complete:a=!0,other:i=0}=e.data??{},c=[{title:"Reason",cell:({key:m,label:h})=>l`<a class="row two-lines whole" title=${Kt(h)}
					href=${S("jobs",{state:"failed",...t,reason:m})}>
				${Kt(h)||"No reason was given"}
			</a>`},{title:"Latest",style:"number w8 medium muted",cell:m=>l`<${fe} at=${m.newest_at} />`},{title:"Jobs",style:"number w6",cell:m=>l`<b class="bad">${T(m.count)}</b>`}],f=r.length>n&&l`<button class="link" onClick=${()=>s(
!o)}>
		${o?"Show fewer":`Show all ${B(r.length,"reason")}`}
	</button>`;return l`<${A} title="Failures by reason" aside=${a?f:"Still counting\u2026"}>
		${!e.data&&l`<${ee} of=${e} />`}
		${e.data&&r.length===0&&a&&l`<${te} title="No failed jobs">
			A job that has used up its attempts is kept here, until you retry or delete it.
		<//>`}
		${r.length>0&&l`
			<${_e} label="Failures by reason" columns=${c} rows=${o?r:r.slice(0,n)}
				id=${m=>m.key} />
		`}
		${i>0&&l`<footer>And ${B(i,"job")} with rarer reasons.</footer>`}
	<//>`}var p$=["reasons","messages","names","queues"],h$=1e3,$$=5,Ku=()=>({reasons:new Map,messages:new Map,names:new Map,queues:new Map});function Yu(e,t){for(let n of p$){let o=e[n];for(let{text:s,count:r}of t[n])
(o.has(s)||o.size<h$)&&o.set(s,(o.get(s)??0)+r)}}function Zu({messages:e,reasons:t}){let[n=""]=(e.size===1?e:t).keys();return Kt(n)}function Xu({contents:e,total:t,ofGroup:n}){let o=a=>Kt(a)||"No reas\
on was given",[s,r]=n?["Messages",e.messages]:["Reasons",e.reasons];return l`<div class="contents" tabindex="0" role="group" aria-label="What these jobs are">
		<${Na} title="Queues" shares=${e.queues} total=${t} show=${String} />
		<${Na} title="Names" shares=${e.names} total=${t}
			show=${a=>a||"No name"} />
		<${Na} title=${s} shares=${r} total=${t} show=${o} />
	</div>`}function Na({title:e,shares:t,total:n,show:o}){if(t.size===0)return null;let s=[...t].sort((a,i)=>i[1]-a[1]).slice(0,$$),r=s.reduce((a,[,i])=>a-i,n);return l`<h3>${e}</h3>
		<ul>
			${s.map(([a,i])=>l`<li><b>${T(i)}</b> <bdi>${o(a)}</bdi></li>`)}
			${r>0&&l`<li class="muted"><b>${T(r)}</b> <span>more</span></li>`}
		</ul>`}function Qr(e){return e?{failed:"Failed",completed:"Ended"}[e]??"Pushed":"Ended or pushed"}var ef=e=>/^\d{4}-\d\d-\d\dT[\d:.]+(?:Z|[+-]\d\d:\d\d)$/.test(e)&&!isNaN(H(e));function tf(e){return e.trim().
toLowerCase()==="reload"?"this reload":e.trim().toLowerCase()==="previous-reload"?"the reload before this one":ef(e)?Re(H(e)):/^\d{4}[-/]/.test(e)?/(?:Z|UTC|GMT|:\d\d\s*[+-][\d:]+)$/i.test(e)?e:`${e} \
UTC`:/^[\d.]+$/.test(e)?`${e} s ago`:`${e} ago`}var g$=[["","Any time"],["reload","Since this reload"],["1h","1 hour"],["24h","24 hours"]];function nf({filter:e,reloadedAt:t}){let{since:n="",before:o,
state:s}=e,r=`This node last reloaded or started on ${Re(H(t))}`,a=()=>So(i=>l`<${b$} filter=${e} close=${i} />`);return l`<div class="period">
		<div class="choice" role="group" aria-label="${Qr(s)} when">
			${g$.map(([i,c])=>l`<a href=${xe({since:i,before:""})}
				title=${i==="reload"?r:void 0} aria-current=${i===n&&!o}>${c}</a>`)}
		</div>
		<button class="link" onClick=${a}>Other times…</button>
		${n==="reload"&&l`<a href=${xe({since:"previous-reload"})}>Since the reload before</a>`}
	</div>`}function Ra(e=""){if(!ef(e))return"";let t=new Date(e);return new Date(t.getTime()-t.getTimezoneOffset()*6e4).toISOString().slice(0,16)}function b$({filter:e,close:t}){function n(s){s.preventDefault();
let r=new FormData(s.target),a=i=>r.get(i)?new Date(String(r.get(i))).toISOString():"";t(),to(xe({since:a("since"),before:a("before")}))}let o=Ra(new Date().toISOString());return l`<form onSubmit=${n}>
		<h2 id="question">${Qr(e.state)} when?</h2>
		<${Hn} label="Since">
			<input type="datetime-local" name="since" max=${o} defaultValue=${Ra(e.since)} />
		<//>
		<${Hn} label="Before">
			<input type="datetime-local" name="before" max=${o} defaultValue=${Ra(e.before)} />
		<//>
		<p>Times are in ${Intl.DateTimeFormat().resolvedOptions().timeZone}. An empty field sets no limit.</p>
		<div class="actions">
			<button type="button" onClick=${t}>Cancel</button>
			<button class="primary">Show jobs</button>
		</div>
	</form>`}var of={state:"State",queue:"Queue",q:"Search",id:"Id",name:"Name",name_contains:"Name contains",unnamed:"Name",tag:"Tag",group:"Group",text:"Payload contains",error:"Error contains",reason:"Reason",since:"\
since",before:"before"},sf={...Object.fromEntries(Object.keys(of).map(e=>[e,null])),state:Object.keys(hn),unnamed:["1","true"]};function Kr(e,t){return Object.entries(of).filter(([n])=>e[n]).map(([n,o])=>{
let s=e[n];if(n==="since"||n==="before")return{key:n,label:`${Qr(e.state)} ${o}`,value:tf(s)};let r=hn[s];return{key:n,label:o,value:{state:r,unnamed:"none",reason:t||`group ${s}`}[n]??s}})}function Aa(e){
let t=["state","queue","name","name_contains","unnamed","reason","since","before"];return Object.keys(e).every(n=>t.includes(n))}var Xs={path:"jobs/retry",verb:"Retry",doing:"Retrying",done:"Retried",effect:"Each becomes a new job in its queue. One with steps goes on from its failed step, or failed children.",skips:", or had a \
unique key that is taken"},rf={...Xs,effect:"Each becomes a new job in its queue. One with steps repeats them all, and pushes their jobs again.",options:{from_start:"true"}},lf={path:"jobs/run",verb:"\
Run",doing:"Making ready",done:"Made ready",effect:"Their delay or sleep ends now, and a wait for a signal times out. A wait for children goes on.",skips:", or waited for children"},Yr={path:"jobs/del\
ete",verb:"Delete",doing:"Deleting",done:"Deleted",effect:"This cannot be undone. Their open children are cancelled.",danger:!0},_$={...Yr,effect:"This cannot be undone. Their open children go on."},w$={
...Yr,verb:"Stop",doing:"Stopping",done:"Stopped",effect:`They are interrupted, and not tried again. Their open children are cancelled. ${_u}`},y$=new Map([["failed",[Xs,_$]],["delayed",[lf,Yr]],["rea\
dy",[Yr]],["reserved",[w$]]]);function af({filter:e,reason:t}){return nt()?y$.get(e.state)?.map(n=>{let o=()=>So(s=>l`
			<${k$} deed=${n} filter=${e} reason=${t} close=${s} />
		`);return l`<button key=${n.verb} class=${n.danger?"":"primary"} onClick=${o}>
			${n===lf?"Run all now\u2026":`${n.verb} all\u2026`}
		</button>`}):null}function v$(e){let t={matched:0,until:"",contents:Ku(),share:0,done:0,skipped:0},[n,o]=j({phase:"counting",filter:e,...t}),s=be(!1),r=e.q?{wide:"true"}:void 0;async function a(){let f=Object.
keys(e).some(h=>h!=="queue"&&h!=="state")?1:"",m=n;try{for(let h="",p=0;h!==null&&!s.current;){let b=await On(re("jobs/count",{...m.filter,...r,contents:f,cursor:h}));[h,p]=[b.next_cursor,p+b.scanned],
b.contents&&Yu(m.contents,b.contents);let{since:y,before:v}=b;m={...m,filter:{...m.filter,...y&&{since:y},...v&&{before:v}},matched:m.matched+b.count,until:m.until||(b.until??""),share:p/(b.total||1)},
o({...m,phase:h===null?"asking":"counting"})}}catch(h){o({...m,phase:"asking",matched:0,problem:ct(h)})}}async function i(f){let m={...n,phase:"acting"},h="";try{for(;h!==null&&!s.current;){o(m);let p={
...m.filter,...r,...f.options,until:m.until,...h&&{cursor:h}},b=await ke("POST",f.path,p);h=b.next_cursor,m={...m,done:m.done+b.count,skipped:m.skipped+(b.skipped??0)}}}catch(p){let b=ct(p);m={...m,done:m.
done+b.count,problem:b}}o({...m,phase:"ended",stopped:h!==null}),rs()}let c=()=>void(s.current=!0);return Fe(()=>(a(),c),[]),{progress:n,act:i,halt:c}}function k$({deed:e,filter:t,reason:n,close:o}){let[
s,r]=j(e),{progress:a,act:i,halt:c}=v$(t),{phase:f,matched:m,done:h,skipped:p,stopped:b,problem:y}=a,v=B(m,"job"),M=f==="asking"&&m>0,N={...a.filter,queue:t.queue??"all queues"},k=Kr(N,Zu(a.contents)||
n),C=be(null);Fe(()=>void(f==="acting"&&C.current?.focus()),[f]);let P={counting:"Counting\u2026",asking:m?`${s.verb} ${v}?`:y?"The jobs could not be counted":"No job matches",acting:`${s.doing} ${v}\u2026`,
ended:`${s.done} ${B(h,"job")}`}[f],G=p?s.skips??"":"",L=h<m?`The other ${B(m-h,"job")} had changed meanwhile${G}.`:"",se={counting:`${v} so far.`,asking:m?`${s.effect} Jobs that come after this count\
 are left alone.`:"",acting:`${B(h,"job")} so far. It goes on while this stays open.`,ended:b?`It ended before all ${v} were done.`:L}[f];return l`<h2 id="question" aria-live="polite">${P}</h2>
		<${Yt} rows=${k.map(({label:Z,value:ae})=>[Z,l`<bdi>${ae}</bdi>`])} />
		${M&&a.contents.queues.size>0&&l`
			<${Xu} contents=${a.contents} total=${m} ofGroup=${!!t.reason} />
		`}
		<p>${se}</p>
		${M&&e===Xs&&l`<label class="option">
			<input type="checkbox" checked=${s===rf}
				onChange=${()=>r(s===Xs?rf:Xs)} />
			<span>Retry jobs with steps from the start</span>
		</label>`}
		${f==="counting"&&l`<progress aria-label="Counted" value=${a.share}></progress>`}
		${f==="acting"&&l`<progress aria-label=${s.done} value=${(h+p)/m}></progress>`}
		${y&&l`<${Q} tone="bad">${he(y.message)}<//>`}
		<div class="actions">
			<button ref=${C} onClick=${f==="acting"?c:o}>
				${f==="acting"?"Stop here":M||f==="counting"?"Cancel":"Close"}
			</button>
			${M&&l`<button class=${s.danger?"danger":"primary"} onClick=${()=>i(s)}>
				${s.verb} ${v}
			</button>`}
		</div>`}var cf=6,La=100;function uf({queue:{queue:e,groups:t,limits:n}}){let[o,s]=j(!1),r=re(le("queues",e,"groups"),{limit:o?La:cf}),a=D(t>0?r:"",Se),{groups:i=[],total:c=0}=a.data??{},f=be(!1);if(f.current||=
t>0||!!n.group_concurrency||!!n.group_rate,!f.current)return null;let m=c>cf&&l`<span>${B(c,"group")}</span>
		<button class="link" onClick=${()=>s(!o)}>
			${o?"Show fewer":c>La?`Show ${T(La)}`:"Show all"}
		</button>`;return l`<${A} title="Largest groups" aside=${m}>
		${t>0&&!a.data?l`<${ee} of=${a} />`:i.length===0&&l`<${te} title="No groups now">A group shows while it has jobs to run.<//>`}
		${i.length>0&&l`<${x$} queue=${e} groups=${i} />`}
	<//>`}function x$({queue:e,groups:t}){let n=[{title:"Group",cell:({group:o,held_until:s,waits_for:r})=>l`<div class="with-badge">
					<a class="row" href=${S("jobs",{queue:e,group:o})} title=${o}><bdi>${o}</bdi></a>
				</div>
				<p class=${s?"warn":"muted"}>
					${s?`Held for ${De(H(s)-Mt())}`:zr(r)}
				</p>`},{title:"Ready",style:"number w6",cell:({group:o,pending:s})=>l`<${In} n=${s} label="ready in ${o}"
				href=${S("jobs",{queue:e,group:o,state:"ready"})} />`},{title:"Reserved",style:"number w6 small",cell:({group:o,reserved:s})=>l`<${In} n=${s} label="reserved in ${o}"
				href=${S("jobs",{queue:e,group:o,state:"reserved"})} />`},nt()&&{title:"Actions",style:"buttons w7",cell:o=>l`<${qa} queue=${e} group=${o.group} held=${!!o.held_until} style="small" />`}];return l`<${_e} label="Largest groups" columns=${n} rows=${t}
		id=${o=>o.group} />`}function qa({queue:e,group:t,held:n,style:o}){let s=async()=>(await ke("POST",le("queues",e,"resume"),{group:t}),{text:`Resumed the group ${t}.`});return n?l`<${et} verb="Resume" of="the group ${t}" act=${s} style=${o} />`:
l`<${so} label="Hold…" of="the group ${t}" style=${o} verb="Hold" act=${async a=>(await ke("POST",le("queues",e,"pause"),{group:t,for:Number(a.for)}),`The group ${t} is held for ${De(Number(a.for))}\
.`)}
			title=${l`Hold the group <bdi>${t}</bdi>`}>
		<p>What runs now will finish. Its other jobs wait, and spend no attempt. The rest of ${e} goes on.</p>
		<${Ys} />
	<//>`}function Fa(e){let[t,n]=j(!1),{data:o,problem:s}=D(t?"":re("forecasts",{queue:e}),Se);if(s?.status===404&&n(!0),!t)return r=>r.pending>0&&!s?o?.forecasts.find(a=>a.queue===r.queue):void 0}function S$(e){
let t=e<60?5:e<3600?60:600;return De(Math.max(Math.round(e/t),1)*t).replaceAll(" ","\xA0")}function Da({outlook:e,clears_in:t,per_minute:n}){switch(e){case"clears":return`clears in about ${S$(t??0)}`;case"\
grows":return`grows by ${Xe(n)} a minute`;case"steady":return"hardly changes";case"unserved":return"stays without a worker";case"unknown":return"has no forecast yet";default:return`stays while ${e}`}}var T$="uplot",O$="u-hz",M$="u-vt",P$="u-title",C$="u-wrap",E$="u-under",N$="u-over",R$="u-axis",Lo="u-off",A$="u-select",L$="u-cursor-x",q$="u-cursor-y",F$="u-cursor-pt",D$="u-legend",I$="u-live",W$="\
u-inline",B$="u-series",H$="u-marker",ff="u-label",j$="u-value",tr="width",nr="height";var df="bottom",fs="left",Ia="right",ni="#000",mf=ni+"0",Wa="mousemove",pf="mousedown",Ba="mouseup",hf="mouseenter",$f="mouseleave",gf="dblclick",z$="resize",V$="scroll",bf="change",nl="dppxchange",oi="\
--",bs=typeof window<"u",Ua=bs?document:null,ms=bs?window:null,U$=bs?navigator:null,Ee,Zr;function Ga(){let e=devicePixelRatio;Ee!=e&&(Ee=e,Zr&&Qa(bf,Zr,Ga),Zr=matchMedia(`(min-resolution: ${Ee-.001}d\
ppx) and (max-resolution: ${Ee+.001}dppx)`),qo(bf,Zr,Ga),ms.dispatchEvent(new CustomEvent(nl)))}function Zt(e,t){if(t!=null){let n=e.classList;!n.contains(t)&&n.add(t)}}function Ja(e,t){let n=e.classList;
n.contains(t)&&n.remove(t)}function Je(e,t,n){e.style[t]=n+"px"}function gn(e,t,n,o){let s=Ua.createElement(e);return t!=null&&Zt(s,t),n?.insertBefore(s,o),s}function an(e,t){return gn("div",e,t)}var _f=new WeakMap;
function Cn(e,t,n,o,s){let r="translate("+t+"px,"+n+"px)",a=_f.get(e);r!=a&&(e.style.transform=r,_f.set(e,r),t<0||n<0||t>o||n>s?Zt(e,Lo):Ja(e,Lo))}var wf=new WeakMap;function yf(e,t,n){let o=t+n,s=wf.
get(e);o!=s&&(wf.set(e,o),e.style.background=t,e.style.borderColor=n)}var vf=new WeakMap;function kf(e,t,n,o){let s=t+""+n,r=vf.get(e);s!=r&&(vf.set(e,s),e.style.height=n+"px",e.style.width=t+"px",e.style.
marginLeft=o?-t/2+"px":0,e.style.marginTop=o?-n/2+"px":0)}var si={passive:!0},G$={...si,capture:!0};function qo(e,t,n,o){t.addEventListener(e,n,o?G$:si)}function Qa(e,t,n,o){t.removeEventListener(e,n,
si)}bs&&Ga();function bn(e,t,n,o){let s;n=n||0,o=o||t.length-1;let r=o<=2147483647;for(;o-n>1;)s=r?n+o>>1:Xt((n+o)/2),t[s]<e?n=s:o=s;return e-t[n]<=t[o]-e?n:o}function Yf(e){return(n,o,s)=>{let r=-1,a=-1;
for(let i=o;i<=s;i++)if(e(n[i])){r=i;break}for(let i=s;i>=o;i--)if(e(n[i])){a=i;break}return[r,a]}}var Zf=e=>e!=null,Xf=e=>e!=null&&e>0,rl=Yf(Zf),J$=Yf(Xf);function Q$(e,t,n,o=0,s=!1){let r=s?J$:rl,a=s?
Xf:Zf;[t,n]=r(e,t,n);let i=e[t],c=e[t];if(t>-1)if(o==1)i=e[t],c=e[n];else if(o==-1)i=e[n],c=e[t];else for(let f=t;f<=n;f++){let m=e[f];a(m)&&(m<i?i=m:m>c&&(c=m))}return[i??Ie,c??-Ie]}function ll(e,t,n,o){
let s=Tf(e),r=Tf(t);e==t&&(s==-1?(e*=n,t/=n):(e/=n,t*=n));let a=n==10?jn:ed,i=s==1?Xt:cn,c=r==1?cn:Xt,f=i(a($t(e))),m=c(a($t(t))),h=ps(n,f),p=ps(n,m);return n==10&&(f<0&&(h=We(h,-f)),m<0&&(p=We(p,-m))),
o||n==2?(e=h*s,t=p*r):(e=sd(e,h),t=al(t,p)),[e,t]}function ri(e,t,n,o){let s=ll(e,t,n,o);return e==0&&(s[0]=0),t==0&&(s[1]=0),s}var li=.1,xf={mode:3,pad:li},sr={pad:0,soft:null,mode:0},K$={min:sr,max:sr};
function ol(e,t,n,o){return il(n)?Sf(e,t,n):(sr.pad=n,sr.soft=o?0:null,sr.mode=o?3:0,Sf(e,t,K$))}function Pe(e,t){return e??t}function Y$(e,t,n){for(t=Pe(t,0),n=Pe(n,e.length-1);t<=n;){if(e[t]!=null)return!0;
t++}return!1}function Sf(e,t,n){let o=n.min,s=n.max,r=Pe(o.pad,0),a=Pe(s.pad,0),i=Pe(o.hard,-Ie),c=Pe(s.hard,Ie),f=Pe(o.soft,Ie),m=Pe(s.soft,-Ie),h=Pe(o.mode,0),p=Pe(s.mode,0),b=t-e,y=jn(b),v=Dt($t(e),
$t(t)),M=jn(v),N=$t(M-y);(b<1e-24||N>10)&&(b=0,(e==0||t==0)&&(b=1e-24,h==2&&f!=Ie&&(r=0),p==2&&m!=-Ie&&(a=0)));let k=b||v||1e3,C=jn(k),P=ps(10,Xt(C)),G=k*(b==0?e==0?.1:1:r),L=We(sd(e-G,P/10),24),se=e>=
f&&(h==1||h==3&&L<=f||h==2&&L>=f)?f:Ie,Z=Dt(i,L<se&&e>=se?se:_n(se,L)),ae=k*(b==0?t==0?.1:1:a),K=We(al(t+ae,P/10),24),R=t<=m&&(p==1||p==3&&K>=m||p==2&&K<=m)?m:-Ie,ue=_n(c,K>R&&t<=R?R:Dt(R,K));return Z==
ue&&Z==0&&(ue=100),[Z,ue]}var Z$=new Intl.NumberFormat(bs?U$.language:"en-US"),ai=e=>Z$.format(e),en=Math,tl=en.PI,$t=en.abs,Xt=en.floor,ht=en.round,cn=en.ceil,_n=en.min,Dt=en.max,ps=en.pow,Tf=en.sign,
jn=en.log10,ed=en.log2,X$=(e,t=1)=>en.sinh(e)*t,Ha=(e,t=1)=>en.asinh(e/t),Ie=1/0;function Of(e){return(jn((e^e>>31)-(e>>31))|0)+1}function Ka(e,t,n){return _n(Dt(e,t),n)}function td(e){return typeof e==
"function"}function we(e){return td(e)?e:()=>e}var eg=()=>{},nd=e=>e,od=(e,t)=>t,tg=e=>null,Mf=e=>!0,Pf=(e,t)=>e==t,ng=/\.\d*?(?=9{6,}|0{6,})/gm,Fo=e=>{if(ld(e)||io.has(e))return e;let t=`${e}`,n=t.match(
ng);if(n==null)return e;let o=n[0].length-1;if(t.indexOf("e-")!=-1){let[s,r]=t.split("e");return+`${Fo(s)}e${r}`}return We(e,o)};function Ro(e,t){return Fo(We(Fo(e/t))*t)}function al(e,t){return Fo(cn(
Fo(e/t))*t)}function sd(e,t){return Fo(Xt(Fo(e/t))*t)}function We(e,t=0){if(ld(e))return e;let n=10**t,o=e*n*(1+Number.EPSILON);return ht(o)/n}var io=new Map;function rd(e){return((""+e).split(".")[1]||
"").length}function lr(e,t,n,o){let s=[],r=o.map(rd);for(let a=t;a<n;a++){let i=$t(a),c=We(ps(e,a),i);for(let f=0;f<o.length;f++){let m=e==10?+`${o[f]}e${a}`:o[f]*c,h=(a>=0?0:i)+(a>=r[f]?0:r[f]),p=e==
10?m:We(m,h);s.push(p),io.set(p,h)}}return s}var rr={},ii=[],hs=[null,null],ao=Array.isArray,ld=Number.isInteger,og=e=>e===void 0;function Cf(e){return typeof e=="string"}function il(e){let t=!1;if(e!=
null){let n=e.constructor;t=n==null||n==Object}return t}function sg(e){return e!=null&&typeof e=="object"}var rg=Object.getPrototypeOf(Uint8Array),ad="__proto__";function $s(e,t=il){let n;if(ao(e)){let o=e.
find(s=>s!=null);if(ao(o)||t(o)){n=Array(e.length);for(let s=0;s<e.length;s++)n[s]=$s(e[s],t)}else n=e.slice()}else if(e instanceof rg)n=e.slice();else if(t(e)){n={};for(let o in e)o!=ad&&(n[o]=$s(e[o],
t))}else n=e;return n}function dt(e){let t=arguments;for(let n=1;n<t.length;n++){let o=t[n];for(let s in o)s!=ad&&(il(e[s])?dt(e[s],$s(o[s])):e[s]=$s(o[s]))}return e}var lg=0,ag=1,ig=2;function cg(e,t,n){
for(let o=0,s,r=-1;o<t.length;o++){let a=t[o];if(a>r){for(s=a-1;s>=0&&e[s]==null;)e[s--]=null;for(s=a+1;s<n&&e[s]==null;)e[r=s++]=null}}}function ug(e,t){if(mg(e)){let a=e[0].slice();for(let i=1;i<e.length;i++)
a.push(...e[i].slice(1));return pg(a[0])||(a=dg(a)),a}let n=new Set;for(let a=0;a<e.length;a++){let c=e[a][0],f=c.length;for(let m=0;m<f;m++)n.add(c[m])}let o=[Array.from(n).sort((a,i)=>a-i)],s=o[0].length,
r=new Map;for(let a=0;a<s;a++)r.set(o[0][a],a);for(let a=0;a<e.length;a++){let i=e[a],c=i[0];for(let f=1;f<i.length;f++){let m=i[f],h=Array(s).fill(void 0),p=t?t[a][f]:ag,b=[];for(let y=0;y<m.length;y++){
let v=m[y],M=r.get(c[y]);v===null?p!=lg&&(h[M]=v,p==ig&&b.push(M)):h[M]=v}cg(h,b,s),o.push(h)}}return o}var fg=typeof queueMicrotask>"u"?e=>Promise.resolve().then(e):queueMicrotask;function dg(e){let t=e[0],
n=t.length,o=Array(n);for(let r=0;r<o.length;r++)o[r]=r;o.sort((r,a)=>t[r]-t[a]);let s=[];for(let r=0;r<e.length;r++){let a=e[r],i=Array(n);for(let c=0;c<n;c++)i[c]=a[o[c]];s.push(i)}return s}function mg(e){
let t=e[0][0],n=t.length;for(let o=1;o<e.length;o++){let s=e[o][0];if(s.length!=n)return!1;if(s!=t){for(let r=0;r<n;r++)if(s[r]!=t[r])return!1}}return!0}function pg(e,t=100){let n=e.length;if(n<=1)return!0;
let o=0,s=n-1;for(;o<=s&&e[o]==null;)o++;for(;s>=o&&e[s]==null;)s--;if(s<=o)return!0;let r=Dt(1,Xt((s-o+1)/t));for(let a=e[o],i=o+r;i<=s;i+=r){let c=e[i];if(c!=null){if(c<=a)return!1;a=c}}return!0}var id=[
"January","February","March","April","May","June","July","August","September","October","November","December"],cd=["Sunday","Monday","Tuesday","Wednesday","Thursday","Friday","Saturday"];function ud(e){
return e.slice(0,3)}var hg=cd.map(ud),$g=id.map(ud),gg={MMMM:id,MMM:$g,WWWW:cd,WWW:hg};function er(e){return(e<10?"0":"")+e}function bg(e){return(e<10?"00":e<100?"0":"")+e}var _g={YYYY:e=>e.getFullYear(),
YY:e=>(e.getFullYear()+"").slice(2),MMMM:(e,t)=>t.MMMM[e.getMonth()],MMM:(e,t)=>t.MMM[e.getMonth()],MM:e=>er(e.getMonth()+1),M:e=>e.getMonth()+1,DD:e=>er(e.getDate()),D:e=>e.getDate(),WWWW:(e,t)=>t.WWWW[e.
getDay()],WWW:(e,t)=>t.WWW[e.getDay()],HH:e=>er(e.getHours()),H:e=>e.getHours(),h:e=>{let t=e.getHours();return t==0?12:t>12?t-12:t},AA:e=>e.getHours()>=12?"PM":"AM",aa:e=>e.getHours()>=12?"pm":"am",a:e=>e.
getHours()>=12?"p":"a",mm:e=>er(e.getMinutes()),m:e=>e.getMinutes(),ss:e=>er(e.getSeconds()),s:e=>e.getSeconds(),fff:e=>bg(e.getMilliseconds())};function ci(e,t){t=t||gg;let n=[],o=/\{([a-z]+)\}|[^{]+/gi,
s;for(;s=o.exec(e);)n.push(s[0][0]=="{"?_g[s[1]]:s[0]);return r=>{let a="";for(let i=0;i<n.length;i++)a+=typeof n[i]=="string"?n[i]:n[i](r,t);return a}}var wg=new Intl.DateTimeFormat().resolvedOptions().
timeZone;function yg(e,t){let n;return t=="UTC"||t=="Etc/UTC"?n=new Date(+e+e.getTimezoneOffset()*6e4):t==wg?n=e:(n=new Date(e.toLocaleString("en-US",{timeZone:t})),n.setMilliseconds(e.getMilliseconds())),
n}var fd=e=>e%1==0,sl=[1,2,2.5,5],vg=lr(10,-32,0,sl),dd=lr(10,0,32,sl),kg=dd.filter(fd),Ao=vg.concat(dd),ui=`
`,md="{YYYY}",Ef=ui+md,pd="{M}/{D}",or=ui+pd,Xr=or+"/{YY}",hd="{aa}",xg="{h}:{mm}",ds=xg+hd,Nf=ui+ds,Rf=":{ss}",Ae=null;function $d(e){let t=e*1e3,n=t*60,o=n*60,s=o*24,r=s*30,a=s*365,c=(e==1?lr(10,0,3,
sl).filter(fd):lr(10,-3,0,sl)).concat([t,t*5,t*10,t*15,t*30,n,n*5,n*10,n*15,n*30,o,o*2,o*3,o*4,o*6,o*8,o*12,s,s*2,s*3,s*4,s*5,s*6,s*7,s*8,s*9,s*10,s*15,r,r*2,r*3,r*4,r*6,a,a*2,a*5,a*10,a*25,a*50,a*100]),
f=[[a,md,Ae,Ae,Ae,Ae,Ae,Ae,1],[s*28,"{MMM}",Ef,Ae,Ae,Ae,Ae,Ae,1],[s,pd,Ef,Ae,Ae,Ae,Ae,Ae,1],[o,"{h}"+hd,Xr,Ae,or,Ae,Ae,Ae,1],[n,ds,Xr,Ae,or,Ae,Ae,Ae,1],[t,Rf,Xr+" "+ds,Ae,or+" "+ds,Ae,Nf,Ae,1],[e,Rf+"\
.{fff}",Xr+" "+ds,Ae,or+" "+ds,Ae,Nf,Ae,1]];function m(h){return(p,b,y,v,M,N)=>{let k=[],C=M>=a,P=M>=r&&M<a,G=h(y),L=We(G*e,3),se=ja(G.getFullYear(),C?0:G.getMonth(),P||C?1:G.getDate()),Z=We(se*e,3);if(P||
C){let ae=P?M/r:0,K=C?M/a:0,R=L==Z?L:We(ja(se.getFullYear()+K,se.getMonth()+ae,1)*e,3),ue=new Date(ht(R/e)),z=ue.getFullYear(),ne=ue.getMonth();for(let Y=0;R<=v;Y++){let ye=ja(z+K*Y,ne+ae*Y,1),J=ye-h(
We(ye*e,3));R=We((+ye+J)*e,3),R<=v&&k.push(R)}}else{let ae=M>=s?s:M,K=Xt(y)-Xt(L),R=Z+K+al(L-Z,ae);k.push(R);let ue=h(R),z=ue.getHours()+ue.getMinutes()/n+ue.getSeconds()/o,ne=M/o,Y=p.axes[b]._space,ye=N/
Y;for(;R=We(R+M,e==1?0:3),!(R>v);)if(ne>1){let J=Xt(We(z+ne,6))%24,Te=h(R).getHours()-J;Te>1&&(Te=-1),R-=Te*o,z=(z+ne)%24;let Le=k[k.length-1];We((R-Le)/M,3)*ye>=.7&&k.push(R)}else k.push(R)}return k}}
return[c,f,m]}var[Sg,Tg,Og]=$d(1),[Mg,Pg,Cg]=$d(.001);lr(2,-53,53,[1]);function Af(e,t){return e.map(n=>n.map((o,s)=>s==0||s==8||o==null?o:t(s==1||n[8]==0?o:n[1]+o)))}function Lf(e,t){return(n,o,s,r,a)=>{
let i=t.find(y=>a>=y[0])||t[t.length-1],c,f,m,h,p,b;return o.map(y=>{let v=e(y),M=v.getFullYear(),N=v.getMonth(),k=v.getDate(),C=v.getHours(),P=v.getMinutes(),G=v.getSeconds(),L=M!=c&&i[2]||N!=f&&i[3]||
k!=m&&i[4]||C!=h&&i[5]||P!=p&&i[6]||G!=b&&i[7]||i[1];return c=M,f=N,m=k,h=C,p=P,b=G,L(v)})}}function Eg(e,t){let n=ci(t);return(o,s,r,a,i)=>s.map(c=>n(e(c)))}function ja(e,t,n){return new Date(e,t,n)}
function qf(e,t){return t(e)}var Ng="{YYYY}-{MM}-{DD} {h}:{mm}{aa}";function Ff(e,t){return(n,o,s,r)=>r==null?oi:t(e(o))}function Rg(e,t){let n=e.series[t];return n.width?n.stroke(e,t):n.points.width?
n.points.stroke(e,t):null}function Ag(e,t){return e.series[t].fill(e,t)}var Lg={show:!0,live:!0,isolate:!1,mount:eg,markers:{show:!0,width:2,stroke:Rg,fill:Ag,dash:"solid"},idx:null,idxs:null,values:[]};
function qg(e,t){let n=e.cursor.points,o=an(),s=n.size(e,t);Je(o,tr,s),Je(o,nr,s);let r=s/-2;Je(o,"marginLeft",r),Je(o,"marginTop",r);let a=n.width(e,t,s);return a&&Je(o,"borderWidth",a),o}function Fg(e,t){
let n=e.series[t].points;return n._fill||n._stroke}function Dg(e,t){let n=e.series[t].points;return n._stroke||n._fill}function Ig(e,t){return e.series[t].points.size}var za=[0,0];function Wg(e,t,n){return za[0]=
t,za[1]=n,za}function el(e,t,n,o=!0){return s=>{s.button==0&&(!o||s.target==t)&&n(s)}}function Va(e,t,n,o=!0){return s=>{(!o||s.target==t)&&n(s)}}var Bg={show:!0,x:!0,y:!0,lock:!1,move:Wg,points:{one:!1,
show:qg,size:Ig,width:0,stroke:Dg,fill:Fg},bind:{mousedown:el,mouseup:el,click:el,dblclick:el,mousemove:Va,mouseleave:Va,mouseenter:Va},drag:{setScale:!0,x:!0,y:!1,dist:0,uni:null,click:(e,t)=>{t.stopPropagation(),
t.stopImmediatePropagation()},_x:!1,_y:!1},focus:{dist:(e,t,n,o,s)=>o-s,prox:-1,bias:0},hover:{skip:[void 0],prox:null,bias:0},left:-10,top:-10,idx:null,dataIdx:null,idxs:null,event:null},gd={show:!0,
stroke:"rgba(0,0,0,0.07)",width:2},fi=dt({},gd,{filter:od}),bd=dt({},fi,{size:10}),_d=dt({},gd,{show:!1}),di='12px system-ui, -apple-system, "Segoe UI", Roboto, "Helvetica Neue", Arial, "Noto Sans", s\
ans-serif, "Apple Color Emoji", "Segoe UI Emoji", "Segoe UI Symbol", "Noto Color Emoji"',wd="bold "+di,yd=1.5,Df={show:!0,scale:"x",stroke:ni,space:50,gap:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont:wd,
side:2,grid:fi,ticks:bd,border:_d,font:di,lineGap:yd,rotate:0},Hg="Value",jg="Time",If={show:!0,scale:"x",auto:!1,sorted:1,min:Ie,max:-Ie,idxs:[]};function zg(e,t,n,o,s){return t.map(r=>r==null?"":ai(
r))}function Vg(e,t,n,o,s,r,a){let i=[],c=io.get(s)||0;n=a?n:We(al(n,s),c);for(let f=n;f<=o;f=We(f+s,c))i.push(Object.is(f,-0)?0:f);return i}function Ya(e,t,n,o,s,r,a){let i=[],c=e.scales[e.axes[t].scale].
log,f=c==10?jn:ed,m=Xt(f(n));s=ps(c,m),c==10&&(s=Ao[bn(s,Ao)]);let h=n,p=s*c;c==10&&(p=Ao[bn(p,Ao)]);do i.push(h),h=h+s,c==10&&!io.has(h)&&(h=We(h,io.get(s))),h>=p&&(s=h,p=s*c,c==10&&(p=Ao[bn(p,Ao)]));while(h<=
o);return i}function Ug(e,t,n,o,s,r,a){let c=e.scales[e.axes[t].scale].asinh,f=o>c?Ya(e,t,Dt(c,n),o,s):[c],m=o>=0&&n<=0?[0]:[];return(n<-c?Ya(e,t,Dt(c,-o),-n,s):[c]).reverse().map(p=>-p).concat(m,f)}var vd=/./,
Gg=/[12357]/,Jg=/[125]/,Wf=/1/,Za=(e,t,n,o)=>e.map((s,r)=>t==4&&s==0||r%o==0&&n.test(s.toExponential()[s<0?1:0])?s:null);function Qg(e,t,n,o,s){let r=e.axes[n],a=r.scale,i=e.scales[a],c=e.valToPos,f=r.
_space,m=c(10,a),h=c(9,a)-m>=f?vd:c(7,a)-m>=f?Gg:c(5,a)-m>=f?Jg:Wf;if(h==Wf){let p=$t(c(1,a)-m);if(p<f)return Za(t.slice().reverse(),i.distr,h,cn(f/p)).reverse()}return Za(t,i.distr,h,1)}function Kg(e,t,n,o,s){
let r=e.axes[n],a=r.scale,i=r._space,c=e.valToPos,f=$t(c(1,a)-c(2,a));return f<i?Za(t.slice().reverse(),3,vd,cn(i/f)).reverse():t}function Yg(e,t,n,o){return o==null?oi:t==null?"":ai(t)}var Bf={show:!0,
scale:"y",stroke:ni,space:30,gap:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont:wd,side:3,grid:fi,ticks:bd,border:_d,font:di,lineGap:yd,rotate:0};function Zg(e,t){let n=3+(e||1)*2;return We(n*t,
3)}function Xg(e,t){let{scale:n,idxs:o}=e.series[0],s=e._data[0],r=e.valToPos(s[o[0]],n,!0),a=e.valToPos(s[o[1]],n,!0),i=$t(a-r),c=e.series[t],f=i/(c.points.space*Ee);return o[1]-o[0]<=f}var Hf={scale:null,
auto:!0,sorted:0,min:Ie,max:-Ie},kd=(e,t,n,o,s)=>s,jf={show:!0,auto:!0,sorted:0,gaps:kd,alpha:1,facets:[dt({},Hf,{scale:"x"}),dt({},Hf,{scale:"y"})]},zf={scale:"y",auto:!0,sorted:0,show:!0,spanGaps:!1,
gaps:kd,alpha:1,points:{show:Xg,filter:null},values:null,min:Ie,max:-Ie,idxs:[],path:null,clip:null};function eb(e,t,n,o,s){return n/10}var xd={time:!0,auto:!0,distr:1,log:10,asinh:1,min:null,max:null,
dir:1,ori:0},tb=dt({},xd,{time:!1,ori:1}),Vf={};function Sd(e,t){let n=Vf[e];return n||(n={key:e,plots:[],sub(o){n.plots.push(o)},unsub(o){n.plots=n.plots.filter(s=>s!=o)},pub(o,s,r,a,i,c,f){for(let m=0;m<
n.plots.length;m++)n.plots[m]!=s&&n.plots[m].pub(o,s,r,a,i,c,f)}},e!=null&&(Vf[e]=n)),n}var gs=1,Xa=2;function Do(e,t,n){let o=e.mode,s=e.series[t],r=o==2?e._data[t]:e._data,a=e.scales,i=e.bbox,c=r[0],
f=o==2?r[1]:r[t],m=o==2?a[s.facets[0].scale]:a[e.series[0].scale],h=o==2?a[s.facets[1].scale]:a[s.scale],p=i.left,b=i.top,y=i.width,v=i.height,M=e.valToPosH,N=e.valToPosV;return m.ori==0?n(s,c,f,m,h,M,
N,p,b,y,v,ul,_s,dl,Od,Pd):n(s,c,f,m,h,N,M,b,p,v,y,fl,ws,hi,Md,Cd)}function mi(e,t){let n=0,o=0,s=Pe(e.bands,ii);for(let r=0;r<s.length;r++){let a=s[r];a.series[0]==t?n=a.dir:a.series[1]==t&&(a.dir==1?
o|=1:o|=2)}return[n,o==1?-1:o==2?1:o==3?2:0]}function nb(e,t,n,o,s){let r=e.mode,a=e.series[t],i=r==2?a.facets[1].scale:a.scale,c=e.scales[i];return s==-1?c.min:s==1?c.max:c.distr==3?c.dir==1?c.min:c.
max:0}function zn(e,t,n,o,s,r){return Do(e,t,(a,i,c,f,m,h,p,b,y,v,M)=>{let N=a.pxRound,k=f.dir*(f.ori==0?1:-1),C=f.ori==0?_s:ws,P,G;k==1?(P=n,G=o):(P=o,G=n);let L=N(h(i[P],f,v,b)),se=N(p(c[P],m,M,y)),
Z=N(h(i[G],f,v,b)),ae=N(p(r==1?m.max:m.min,m,M,y)),K=new Path2D(s);return C(K,Z,ae),C(K,L,ae),C(K,L,se),K})}function cl(e,t,n,o,s,r){let a=null;if(e.length>0){a=new Path2D;let i=t==0?dl:hi,c=n;for(let h=0;h<
e.length;h++){let p=e[h];if(p[1]>p[0]){let b=p[0]-c;b>0&&i(a,c,o,b,o+r),c=p[1]}}let f=n+s-c,m=10;f>0&&i(a,c,o-m/2,f,o+r+m)}return a}function ob(e,t,n){let o=e[e.length-1];o&&o[0]==t?o[1]=n:e.push([t,n])}
function pi(e,t,n,o,s,r,a){let i=[],c=e.length;for(let f=s==1?n:o;f>=n&&f<=o;f+=s)if(t[f]===null){let h=f,p=f;if(s==1)for(;++f<=o&&t[f]===null;)p=f;else for(;--f>=n&&t[f]===null;)p=f;let b=r(e[h]),y=p==
h?b:r(e[p]),v=h-s;b=a<=0&&v>=0&&v<c?r(e[v]):b;let N=p+s;y=a>=0&&N>=0&&N<c?r(e[N]):y,y>=b&&i.push([b,y])}return i}function Uf(e){return e==0?nd:e==1?ht:t=>Ro(t,e)}function Td(e){let t=e==0?ul:fl,n=e==0?
(s,r,a,i,c,f)=>{s.arcTo(r,a,i,c,f)}:(s,r,a,i,c,f)=>{s.arcTo(a,r,c,i,f)},o=e==0?(s,r,a,i,c)=>{s.rect(r,a,i,c)}:(s,r,a,i,c)=>{s.rect(a,r,c,i)};return(s,r,a,i,c,f=0,m=0)=>{f==0&&m==0?o(s,r,a,i,c):(f=_n(f,
i/2,c/2),m=_n(m,i/2,c/2),t(s,r+f,a),n(s,r+i,a,r+i,a+c,f),n(s,r+i,a+c,r,a+c,m),n(s,r,a+c,r,a,m),n(s,r,a,r+i,a,f),s.closePath())}}var ul=(e,t,n)=>{e.moveTo(t,n)},fl=(e,t,n)=>{e.moveTo(n,t)},_s=(e,t,n)=>{
e.lineTo(t,n)},ws=(e,t,n)=>{e.lineTo(n,t)},dl=Td(0),hi=Td(1),Od=(e,t,n,o,s,r)=>{e.arc(t,n,o,s,r)},Md=(e,t,n,o,s,r)=>{e.arc(n,t,o,s,r)},Pd=(e,t,n,o,s,r,a)=>{e.bezierCurveTo(t,n,o,s,r,a)},Cd=(e,t,n,o,s,r,a)=>{
e.bezierCurveTo(n,t,s,o,a,r)};function Ed(e){return(t,n,o,s,r)=>Do(t,n,(a,i,c,f,m,h,p,b,y,v,M)=>{let{pxRound:N,points:k}=a,C,P;f.ori==0?(C=ul,P=Od):(C=fl,P=Md);let G=We(k.width*Ee,3),L=(k.size-k.width)/
2*Ee,se=We(L*2,3),Z=new Path2D,ae=new Path2D,{left:K,top:R,width:ue,height:z}=t.bbox;dl(ae,K-se,R-se,ue+se*2,z+se*2);let ne=Y=>{if(c[Y]!=null){let ye=N(h(i[Y],f,v,b)),J=N(p(c[Y],m,M,y));C(Z,ye+L,J),P(
Z,ye,J,L,0,tl*2)}};if(r)r.forEach(ne);else for(let Y=o;Y<=s;Y++)ne(Y);return{stroke:G>0?Z:null,fill:Z,clip:ae,flags:gs|Xa}})}function Nd(e){return(t,n,o,s,r,a)=>{o!=s&&(r!=o&&a!=o&&e(t,n,o),r!=s&&a!=s&&
e(t,n,s),e(t,n,a))}}var sb=Nd(_s),rb=Nd(ws);function Rd(e){let t=Pe(e?.alignGaps,0);return(n,o,s,r)=>Do(n,o,(a,i,c,f,m,h,p,b,y,v,M)=>{[s,r]=rl(c,s,r);let N=a.pxRound,k=z=>N(h(z,f,v,b)),C=z=>N(p(z,m,M,
y)),P,G;f.ori==0?(P=_s,G=sb):(P=ws,G=rb);let L=f.dir*(f.ori==0?1:-1),se={stroke:new Path2D,fill:null,clip:null,band:null,gaps:null,flags:gs},Z=se.stroke,ae=!1;if(r-s>=v*4){let z=V=>n.posToVal(V,f.key,
!0),ne=null,Y=null,ye,J,It,Qe=k(i[L==1?s:r]),Te=k(i[s]),Le=k(i[r]),me=z(L==1?Te+1:Le-1);for(let V=L==1?s:r;V>=s&&V<=r;V+=L){let mt=i[V],Ke=(L==1?mt<me:mt>me)?Qe:k(mt),Ne=c[V];Ke==Qe?Ne!=null?(J=Ne,ne==
null?(P(Z,Ke,C(J)),ye=ne=Y=J):J<ne?ne=J:J>Y&&(Y=J)):Ne===null&&(ae=!0):(ne!=null&&G(Z,Qe,C(ne),C(Y),C(ye),C(J)),Ne!=null?(J=Ne,P(Z,Ke,C(J)),ne=Y=ye=J):(ne=Y=null,Ne===null&&(ae=!0)),Qe=Ke,me=z(Qe+L))}
ne!=null&&ne!=Y&&It!=Qe&&G(Z,Qe,C(ne),C(Y),C(ye),C(J))}else for(let z=L==1?s:r;z>=s&&z<=r;z+=L){let ne=c[z];ne===null?ae=!0:ne!=null&&P(Z,k(i[z]),C(ne))}let[R,ue]=mi(n,o);if(a.fill!=null||R!=0){let z=se.
fill=new Path2D(Z),ne=a.fillTo(n,o,a.min,a.max,R),Y=C(ne),ye=k(i[s]),J=k(i[r]);L==-1&&([J,ye]=[ye,J]),P(z,J,Y),P(z,ye,Y)}if(!a.spanGaps){let z=[];ae&&z.push(...pi(i,c,s,r,L,k,t)),se.gaps=z=a.gaps(n,o,
s,r,z),se.clip=cl(z,f.ori,b,y,v,M)}return ue!=0&&(se.band=ue==2?[zn(n,o,s,r,Z,-1),zn(n,o,s,r,Z,1)]:zn(n,o,s,r,Z,ue)),se})}function lb(e){let t=Pe(e.align,1),n=Pe(e.ascDesc,!1),o=Pe(e.alignGaps,0),s=Pe(
e.extend,!1);return(r,a,i,c)=>Do(r,a,(f,m,h,p,b,y,v,M,N,k,C)=>{[i,c]=rl(h,i,c);let P=f.pxRound,{left:G,width:L}=r.bbox,se=Te=>P(y(Te,p,k,M)),Z=Te=>P(v(Te,b,C,N)),ae=p.ori==0?_s:ws,K={stroke:new Path2D,
fill:null,clip:null,band:null,gaps:null,flags:gs},R=K.stroke,ue=p.dir*(p.ori==0?1:-1),z=Z(h[ue==1?i:c]),ne=se(m[ue==1?i:c]),Y=ne,ye=ne;s&&t==-1&&(ye=G,ae(R,ye,z)),ae(R,ne,z);for(let Te=ue==1?i:c;Te>=i&&
Te<=c;Te+=ue){let Le=h[Te];if(Le==null)continue;let me=se(m[Te]),V=Z(Le);t==1?ae(R,me,z):ae(R,Y,V),ae(R,me,V),z=V,Y=me}let J=Y;s&&t==1&&(J=G+L,ae(R,J,z));let[It,Qe]=mi(r,a);if(f.fill!=null||It!=0){let Te=K.
fill=new Path2D(R),Le=f.fillTo(r,a,f.min,f.max,It),me=Z(Le);ae(Te,J,me),ae(Te,ye,me)}if(!f.spanGaps){let Te=[];Te.push(...pi(m,h,i,c,ue,se,o));let Le=f.width*Ee/2,me=n||t==1?Le:-Le,V=n||t==-1?-Le:Le;Te.
forEach(mt=>{mt[0]+=me,mt[1]+=V}),K.gaps=Te=f.gaps(r,a,i,c,Te),K.clip=cl(Te,p.ori,M,N,k,C)}return Qe!=0&&(K.band=Qe==2?[zn(r,a,i,c,R,-1),zn(r,a,i,c,R,1)]:zn(r,a,i,c,R,Qe)),K})}function Gf(e,t,n,o,s,r,a=Ie){
if(e.length>1){let i=null;for(let c=0,f=1/0;c<e.length;c++)if(t[c]!==void 0){if(i!=null){let m=$t(e[c]-e[i]);m<f&&(f=m,a=$t(n(e[c],o,s,r)-n(e[i],o,s,r)))}i=c}}return a}function ab(e){e=e||rr;let t=Pe(
e.size,[.6,Ie,1]),n=e.align||0,o=e.gap||0,s=e.radius;s=s==null?[0,0]:typeof s=="number"?[s,0]:s;let r=we(s),a=1-t[0],i=Pe(t[1],Ie),c=Pe(t[2],1),f=Pe(e.disp,rr),m=Pe(e.each,b=>{}),{fill:h,stroke:p}=f;return(b,y,v,M)=>Do(
b,y,(N,k,C,P,G,L,se,Z,ae,K,R)=>{let ue=N.pxRound,z=n,ne=o*Ee,Y=i*Ee,ye=c*Ee,J,It;P.ori==0?[J,It]=r(b,y):[It,J]=r(b,y);let Qe=P.dir*(P.ori==0?1:-1),Te=P.ori==0?dl:hi,Le=P.ori==0?m:(I,Be,pt,jo,fo,yn,mo)=>{
m(I,Be,pt,fo,jo,mo,yn)},me=Pe(b.bands,ii).find(I=>I.series[0]==y),V=me!=null?me.dir:0,mt=N.fillTo(b,y,N.min,N.max,V),Rt=ue(se(mt,G,R,ae)),Ke,Ne,un,zt=K,tt=ue(N.width*Ee),wn=!1,Nn=null,tn=null,Jn=null,
Wo=null;h!=null&&(tt==0||p!=null)&&(wn=!0,Nn=h.values(b,y,v,M),tn=new Map,new Set(Nn).forEach(I=>{I!=null&&tn.set(I,new Path2D)}),tt>0&&(Jn=p.values(b,y,v,M),Wo=new Map,new Set(Jn).forEach(I=>{I!=null&&
Wo.set(I,new Path2D)})));let{x0:Bo,size:Os}=f;if(Bo!=null&&Os!=null){z=1,k=Bo.values(b,y,v,M),Bo.unit==2&&(k=k.map(pt=>b.posToVal(Z+pt*K,P.key,!0)));let I=Os.values(b,y,v,M);Os.unit==2?Ne=I[0]*K:Ne=L(
I[0],P,K,Z)-L(0,P,K,Z),zt=Gf(k,C,L,P,K,Z,zt),un=zt-Ne+ne}else zt=Gf(k,C,L,P,K,Z,zt),un=zt*a+ne,Ne=zt-un;un<1&&(un=0),tt>=Ne/2&&(tt=0),un<5&&(ue=nd);let ar=un>0,co=zt-un-(ar?tt:0);Ne=ue(Ka(co,ye,Y)),Ke=
(z==0?Ne/2:z==Qe?0:Ne)-z*Qe*((z==0?ne/2:0)+(ar?tt/2:0));let At={stroke:null,fill:null,clip:null,band:null,gaps:null,flags:0},Ho=wn?null:new Path2D,Rn=null;if(me!=null)Rn=b.data[me.series[1]];else{let{
y0:I,y1:Be}=f;I!=null&&Be!=null&&(C=Be.values(b,y,v,M),Rn=I.values(b,y,v,M))}let uo=J*Ne,ce=It*Ne;for(let I=Qe==1?v:M;I>=v&&I<=M;I+=Qe){let Be=C[I];if(Be==null)continue;if(Rn!=null){let Wt=Rn[I]??0;if(Be-
Wt==0)continue;Rt=se(Wt,G,R,ae)}let pt=P.distr!=2||f!=null?k[I]:I,jo=L(pt,P,K,Z),fo=se(Pe(Be,mt),G,R,ae),yn=ue(jo-Ke),mo=ue(Dt(fo,Rt)),Vt=ue(_n(fo,Rt)),nn=mo-Vt;if(Be!=null){let Wt=Be<0?ce:uo,fn=Be<0?
uo:ce;wn?(tt>0&&Jn[I]!=null&&Te(Wo.get(Jn[I]),yn,Vt+Xt(tt/2),Ne,Dt(0,nn-tt),Wt,fn),Nn[I]!=null&&Te(tn.get(Nn[I]),yn,Vt+Xt(tt/2),Ne,Dt(0,nn-tt),Wt,fn)):Te(Ho,yn,Vt+Xt(tt/2),Ne,Dt(0,nn-tt),Wt,fn),Le(b,y,
I,yn-tt/2,Vt,Ne+tt,nn)}}return tt>0?At.stroke=wn?Wo:Ho:wn||(At._fill=N.width==0?N._fill:N._stroke??N._fill,At.width=0),At.fill=wn?tn:Ho,At})}function ib(e,t){let n=Pe(t?.alignGaps,0);return(o,s,r,a)=>Do(
o,s,(i,c,f,m,h,p,b,y,v,M,N)=>{[r,a]=rl(f,r,a);let k=i.pxRound,C=J=>k(p(J,m,M,y)),P=J=>k(b(J,h,N,v)),G,L,se;m.ori==0?(G=ul,se=_s,L=Pd):(G=fl,se=ws,L=Cd);let Z=m.dir*(m.ori==0?1:-1),ae=C(c[Z==1?r:a]),K=ae,
R=[],ue=[];for(let J=Z==1?r:a;J>=r&&J<=a;J+=Z)if(f[J]!=null){let Qe=c[J],Te=C(Qe);R.push(K=Te),ue.push(P(f[J]))}let z={stroke:e(R,ue,G,se,L,k),fill:null,clip:null,band:null,gaps:null,flags:gs},ne=z.stroke,
[Y,ye]=mi(o,s);if(i.fill!=null||Y!=0){let J=z.fill=new Path2D(ne),It=i.fillTo(o,s,i.min,i.max,Y),Qe=P(It);se(J,K,Qe),se(J,ae,Qe)}if(!i.spanGaps){let J=[];J.push(...pi(c,f,r,a,Z,C,n)),z.gaps=J=i.gaps(o,
s,r,a,J),z.clip=cl(J,m.ori,y,v,M,N)}return ye!=0&&(z.band=ye==2?[zn(o,s,r,a,ne,-1),zn(o,s,r,a,ne,1)]:zn(o,s,r,a,ne,ye)),z})}function cb(e){return ib(ub,e)}function ub(e,t,n,o,s,r){let a=e.length;if(a<
2)return null;let i=new Path2D;if(n(i,e[0],t[0]),a==2)o(i,e[1],t[1]);else{let c=Array(a),f=Array(a-1),m=Array(a-1),h=Array(a-1);for(let p=0;p<a-1;p++)m[p]=t[p+1]-t[p],h[p]=e[p+1]-e[p],f[p]=m[p]/h[p];c[0]=
f[0];for(let p=1;p<a-1;p++)f[p]===0||f[p-1]===0||f[p-1]>0!=f[p]>0?c[p]=0:(c[p]=3*(h[p-1]+h[p])/((2*h[p]+h[p-1])/f[p-1]+(h[p]+2*h[p-1])/f[p]),isFinite(c[p])||(c[p]=0));c[a-1]=f[a-2];for(let p=0;p<a-1;p++)
s(i,e[p]+h[p]/3,t[p]+c[p]*h[p]/3,e[p+1]-h[p]/3,t[p+1]-c[p+1]*h[p]/3,e[p+1],t[p+1])}return i}var ei=new Set;function Jf(){for(let e of ei)e.syncRect(!0)}bs&&(qo(z$,ms,Jf),qo(V$,ms,Jf,!0),qo(nl,ms,()=>{
St.pxRatio=Ee}));var fb=Rd(),db=Ed();function Qf(e,t,n,o){return(o?[e[0],e[1]].concat(e.slice(2)):[e[0]].concat(e.slice(1))).map((r,a)=>ti(r,a,t,n))}function mb(e,t){return e.map((n,o)=>o==0?{}:dt({},
t,n))}function ti(e,t,n,o){return dt({},t==0?n:o,e)}function Ad(e,t,n){return t==null?hs:[t,n]}var pb=Ad;function hb(e,t,n){return t==null?hs:ol(t,n,li,!0)}function Ld(e,t,n,o){return t==null?hs:ll(t,
n,e.scales[o].log,!1)}var $b=Ld;function qd(e,t,n,o){return t==null?hs:ri(t,n,e.scales[o].log,!1)}var gb=qd;function bb(e,t,n,o,s){let r=Dt(Of(e),Of(t)),a=t-e,i=bn(s/o*a,n);do{let c=n[i],f=o*c/a;if(f>=
s&&r+(c<5?io.get(c):0)<=17)return[c,f]}while(++i<n.length);return[0,0]}function Kf(e){let t,n;return e=e.replace(/(\d+)px/,(o,s)=>(t=ht((n=+s)*Ee))+"px"),[e,t,n]}function _b(e){e.show&&[e.font,e.labelFont].
forEach(t=>{let n=We(t[2]*Ee,1);t[0]=t[0].replace(/[0-9.]+px/,n+"px"),t[1]=n})}function St(e,t,n){let o={mode:Pe(e.mode,1)},s=o.mode;function r(u,d,$,g){let _=d.valToPct(u);return g+$*(d.dir==-1?1-_:_)}
function a(u,d,$,g){let _=d.valToPct(u);return g+$*(d.dir==-1?_:1-_)}function i(u,d,$,g){return d.ori==0?r(u,d,$,g):a(u,d,$,g)}o.valToPosH=r,o.valToPosV=a;let c=!1;o.status=0;let f=o.root=an(T$);if(e.
id!=null&&(f.id=e.id),Zt(f,e.class),e.title){let u=an(P$,f);u.textContent=e.title}let m=gn("canvas"),h=o.ctx=m.getContext("2d"),p=an(C$,f);qo("click",p,u=>{u.target===y&&(ze!=es||Ye!=ts)&&Ot.click(o,u)},
!0);let b=o.under=an(E$,p);p.appendChild(m);let y=o.over=an(N$,p);e=$s(e);let v=+Pe(e.pxAlign,1),M=Uf(v);(e.plugins||[]).forEach(u=>{u.opts&&(e=u.opts(o,e)||e)});let N=e.ms||.001,k=o.series=s==1?Qf(e.
series||[],If,zf,!1):mb(e.series||[null],jf),C=o.axes=Qf(e.axes||[],Df,Bf,!0),P=o.scales={},G=o.bands=e.bands||[];G.forEach(u=>{u.fill=we(u.fill||null),u.dir=Pe(u.dir,-1)});let L=s==2?k[1].facets[0].scale:
k[0].scale,se={axes:yp,series:$p},Z=(e.drawOrder||["axes","series"]).map(u=>se[u]);function ae(u){let d=u.distr==3?$=>jn($>0?$:u.clamp(o,$,u.min,u.max,u.key)):u.distr==4?$=>Ha($,u.asinh):u.distr==100?
$=>u.fwd($):$=>$;return $=>{let g=d($),{_min:_,_max:w}=u,x=w-_;return(g-_)/x}}function K(u){let d=P[u];if(d==null){let $=(e.scales||rr)[u]||rr;if($.from!=null){K($.from);let g=dt({},P[$.from],$,{key:u});
g.valToPct=ae(g),P[u]=g}else{d=P[u]=dt({},u==L?xd:tb,$),d.key=u;let g=d.time,_=d.range,w=ao(_);if((u!=L||s==2&&!g)&&(w&&(_[0]==null||_[1]==null)&&(_={min:_[0]==null?xf:{mode:1,hard:_[0],soft:_[0]},max:_[1]==
null?xf:{mode:1,hard:_[1],soft:_[1]}},w=!1),!w&&il(_))){let x=_;_=(O,E,q)=>E==null?hs:ol(E,q,x)}d.range=we(_||(g?pb:u==L?d.distr==3?$b:d.distr==4?gb:Ad:d.distr==3?Ld:d.distr==4?qd:hb)),d.auto=we(w?!1:
d.auto),d.clamp=we(d.clamp||eb),d._min=d._max=null,d.valToPct=ae(d)}}}K("x"),K("y"),s==1&&k.forEach(u=>{K(u.scale)}),C.forEach(u=>{K(u.scale)});for(let u in e.scales)K(u);let R=P[L],ue=R.distr,z,ne;R.
ori==0?(Zt(f,O$),z=r,ne=a):(Zt(f,M$),z=a,ne=r);let Y={};for(let u in P){let d=P[u];(d.min!=null||d.max!=null)&&(Y[u]={min:d.min,max:d.max},d.min=d.max=null)}let ye=e.tzDate||(u=>new Date(ht(u/N))),J=e.
fmtDate||ci,It=N==1?Og(ye):Cg(ye),Qe=Lf(ye,Af(N==1?Tg:Pg,J)),Te=Ff(ye,qf(Ng,J)),Le=[],me=o.legend=dt({},Lg,e.legend),V=o.cursor=dt({},Bg,{drag:{y:s==2}},e.cursor),mt=me.show,Rt=V.show,Ke=me.markers;me.
idxs=Le,Ke.width=we(Ke.width),Ke.dash=we(Ke.dash),Ke.stroke=we(Ke.stroke),Ke.fill=we(Ke.fill);let Ne,un,zt,tt=[],wn=[],Nn,tn=!1,Jn={};if(me.live){let u=k[1]?k[1].values:null;tn=u!=null,Nn=tn?u(o,1,0):
{_:0};for(let d in Nn)Jn[d]=oi}if(mt)if(Ne=gn("table",D$,f),zt=gn("tbody",null,Ne),me.mount(o,Ne),tn){un=gn("thead",null,Ne,zt);let u=gn("tr",null,un);gn("th",null,u);for(var Wo in Nn)gn("th",ff,u).textContent=
Wo}else Zt(Ne,W$),me.live&&Zt(Ne,I$);let Bo={show:!0},Os={show:!1};function ar(u,d){if(d==0&&(tn||!me.live||s==2))return hs;let $=[],g=gn("tr",B$,zt,zt.childNodes[d]);Zt(g,u.class),u.show||Zt(g,Lo);let _=gn(
"th",null,g);if(Ke.show){let O=an(H$,_);if(d>0){let E=Ke.width(o,d);E&&(O.style.border=E+"px "+Ke.dash(o,d)+" "+Ke.stroke(o,d)),O.style.background=Ke.fill(o,d)}}let w=an(ff,_);u.label instanceof HTMLElement?
w.appendChild(u.label):w.textContent=u.label,d>0&&(Ke.show||(w.style.color=u.width>0?Ke.stroke(o,d):Ke.fill(o,d)),At("click",_,O=>{if(V._lock)return;ho(O);let E=k.indexOf(u);if((O.ctrlKey||O.metaKey)!=
me.isolate){let q=k.some((F,W)=>W>0&&W!=E&&F.show);k.forEach((F,W)=>{W>0&&kn(W,q?W==E?Bo:Os:Bo,!0,ft.setSeries)})}else kn(E,{show:!u.show},!0,ft.setSeries)},!1),Vo&&At(hf,_,O=>{V._lock||(ho(O),kn(k.indexOf(
u),os,!0,ft.setSeries))},!1));for(var x in Nn){let O=gn("td",j$,g);O.textContent="--",$.push(O)}return[g,$]}let co=new Map;function At(u,d,$,g=!0){let _=co.get(d)||{},w=V.bind[u](o,d,$,g);w&&(qo(u,d,_[u]=
w),co.set(d,_))}function Ho(u,d,$){let g=co.get(d)||{};for(let _ in g)(u==null||_==u)&&(Qa(_,d,g[_]),delete g[_]);u==null&&co.delete(d)}let Rn=0,uo=0,ce=0,I=0,Be=0,pt=0,jo=Be,fo=pt,yn=ce,mo=I,Vt=0,nn=0,
Wt=0,fn=0;o.bbox={};let yl=!1,ir=!1,zo=!1,po=!1,cr=!1,on=!1;function vl(u,d,$){($||u!=o.width||d!=o.height)&&Ci(u,d),Ko(!1),zo=!0,ir=!0,Yo()}function Ci(u,d){o.width=Rn=ce=u,o.height=uo=I=d,Be=pt=0,cp(),
up();let $=o.bbox;Vt=$.left=Ro(Be*Ee,.5),nn=$.top=Ro(pt*Ee,.5),Wt=$.width=Ro(ce*Ee,.5),fn=$.height=Ro(I*Ee,.5)}let lp=3;function ap(){let u=!1,d=0;for(;!u;){d++;let $=_p(d),g=wp(d);u=d==lp||$&&g,u||(Ci(
o.width,o.height),ir=!0)}}function ip({width:u,height:d}){vl(u,d)}o.setSize=ip;function cp(){let u=!1,d=!1,$=!1,g=!1;C.forEach((_,w)=>{if(_.show&&_._show){let{side:x,_size:O}=_,E=x%2,q=_.label!=null?_.
labelSize:0,F=O+q;F>0&&(E?(ce-=F,x==3?(Be+=F,g=!0):$=!0):(I-=F,x==0?(pt+=F,u=!0):d=!0))}}),$o[0]=u,$o[1]=$,$o[2]=d,$o[3]=g,ce-=Qn[1]+Qn[3],Be+=Qn[3],I-=Qn[2]+Qn[0],pt+=Qn[0]}function up(){let u=Be+ce,
d=pt+I,$=Be,g=pt;function _(w,x){switch(w){case 1:return u+=x,u-x;case 2:return d+=x,d-x;case 3:return $-=x,$+x;case 0:return g-=x,g+x}}C.forEach((w,x)=>{if(w.show&&w._show){let O=w.side;w._pos=_(O,w.
_size),w.label!=null&&(w._lpos=_(O,w.labelSize))}})}if(V.dataIdx==null){let u=V.hover,d=u.skip=new Set(u.skip??[]);d.add(void 0);let $=u.prox=we(u.prox),g=u.bias??=0;V.dataIdx=(_,w,x,O)=>{if(w==0)return x;
let E=x,q=$(_,w,x,O)??Ie,F=q>=0&&q<Ie,W=R.ori==0?ce:I,oe=V.left,Ce=t[0],Oe=t[w];if(d.has(Oe[x])){E=null;let ge=null,X=null,U;if(g==0||g==-1)for(U=x;ge==null&&U-- >0;)d.has(Oe[U])||(ge=U);if(g==0||g==1)
for(U=x;X==null&&U++<Oe.length;)d.has(Oe[U])||(X=U);if(ge!=null||X!=null)if(F){let Ue=ge==null?-1/0:z(Ce[ge],R,W,0),rt=X==null?1/0:z(Ce[X],R,W,0),vt=oe-Ue,qe=rt-oe;vt<=qe?vt<=q&&(E=ge):qe<=q&&(E=X)}else
E=X==null?ge:ge==null?X:x-ge<=X-x?ge:X}else F&&$t(oe-z(Ce[x],R,W,0))>q&&(E=null);return E}}let ho=u=>{V.event=u};V.idxs=Le,V._lock=!1;let Pt=V.points;Pt.show=we(Pt.show),Pt.size=we(Pt.size),Pt.stroke=
we(Pt.stroke),Pt.width=we(Pt.width),Pt.fill=we(Pt.fill);let vn=o.focus=dt({},e.focus||{alpha:.3},V.focus),Vo=vn.prox>=0,Uo=Vo&&Pt.one,sn=[],Go=[],Jo=[];function Ei(u,d){let $=Pt.show(o,d);if($ instanceof
HTMLElement)return Zt($,F$),Zt($,u.class),Cn($,-10,-10,ce,I),y.insertBefore($,sn[d]),$}function Ni(u,d){if(s==1||d>0){let $=s==1&&P[u.scale].time,g=u.value;u.value=$?Cf(g)?Ff(ye,qf(g,J)):g||Te:g||Yg,u.
label=u.label||($?jg:Hg)}if(Uo||d>0){u.width=u.width==null?1:u.width,u.paths=u.paths||fb||tg,u.fillTo=we(u.fillTo||nb),u.pxAlign=+Pe(u.pxAlign,v),u.pxRound=Uf(u.pxAlign),u.stroke=we(u.stroke||null),u.
fill=we(u.fill||null),u._stroke=u._fill=u._paths=u._focus=null;let $=Zg(Dt(1,u.width),1),g=u.points=dt({},{size:$,width:Dt(1,$*.2),stroke:u.stroke,space:$*2,paths:db,_stroke:null,_fill:null},u.points);
g.show=we(g.show),g.filter=we(g.filter),g.fill=we(g.fill),g.stroke=we(g.stroke),g.paths=we(g.paths),g.pxAlign=u.pxAlign}if(mt){let $=ar(u,d);tt.splice(d,0,$[0]),wn.splice(d,0,$[1]),me.values.push(null)}
if(Rt){Le.splice(d,0,null);let $=null;Uo?d==0&&($=Ei(u,d)):d>0&&($=Ei(u,d)),sn.splice(d,0,$),Go.splice(d,0,0),Jo.splice(d,0,0)}yt("addSeries",d)}function fp(u,d){d=d??k.length,u=s==1?ti(u,d,If,zf):ti(
u,d,{},jf),k.splice(d,0,u),Ni(k[d],d)}o.addSeries=fp;function dp(u){if(k.splice(u,1),mt){me.values.splice(u,1),wn.splice(u,1);let d=tt.splice(u,1)[0];Ho(null,d.firstChild),d.remove()}Rt&&(Le.splice(u,
1),sn.splice(u,1)[0].remove(),Go.splice(u,1),Jo.splice(u,1)),yt("delSeries",u)}o.delSeries=dp;let $o=[!1,!1,!1,!1];function mp(u,d){if(u._show=u.show,u.show){let $=u.side%2,g=P[u.scale];g==null&&(u.scale=
$?k[1].scale:L,g=P[u.scale]);let _=g.time;u.size=we(u.size),u.space=we(u.space),u.rotate=we(u.rotate),ao(u.incrs)&&u.incrs.forEach(x=>{!io.has(x)&&io.set(x,rd(x))}),u.incrs=we(u.incrs||(g.distr==2?kg:
_?N==1?Sg:Mg:Ao)),u.splits=we(u.splits||(_&&g.distr==1?It:g.distr==3?Ya:g.distr==4?Ug:Vg)),u.stroke=we(u.stroke),u.grid.stroke=we(u.grid.stroke),u.ticks.stroke=we(u.ticks.stroke),u.border.stroke=we(u.
border.stroke);let w=u.values;u.values=ao(w)&&!ao(w[0])?we(w):_?ao(w)?Lf(ye,Af(w,J)):Cf(w)?Eg(ye,w):w||Qe:w||zg,u.filter=we(u.filter||(g.distr>=3&&g.log==10?Qg:g.distr==3&&g.log==2?Kg:od)),u.font=Kf(u.
font),u.labelFont=Kf(u.labelFont),u._size=u.size(o,null,d,0),u._space=u._rotate=u._incrs=u._found=u._splits=u._values=null,u._size>0&&($o[d]=!0,u._el=an(R$,p))}}function Ms(u,d,$,g){let[_,w,x,O]=$,E=d%
2,q=0;return E==0&&(O||w)&&(q=d==0&&!_||d==2&&!x?ht(Df.size/3):0),E==1&&(_||x)&&(q=d==1&&!w||d==3&&!O?ht(Bf.size/2):0),q}let Ri=o.padding=(e.padding||[Ms,Ms,Ms,Ms]).map(u=>we(Pe(u,Ms))),Qn=o._padding=
Ri.map((u,d)=>u(o,d,$o,0)),Tt,gt=null,bt=null,ur=s==1?k[0].idxs:null,dn=null,Ps=!1;function Ai(u,d){if(t=u??[],o.data=o._data=t,s==2){Tt=0;for(let $=1;$<k.length;$++)Tt+=t[$][0].length}else{t.length==
0&&(o.data=o._data=t=[[]]),dn=t[0],Tt=dn.length;let $=t;if(ue==2){$=t.slice();let g=$[0]=Array(Tt);for(let _=0;_<Tt;_++)g[_]=_}o._data=t=$}if(Ko(!0),yt("setData"),ue==2&&(zo=!0),d!==!1){let $=R;$.auto(
o,Ps)?kl():Yn(L,$.min,$.max),po=po||V.left>=0,on=!0,Yo()}}o.setData=Ai;function kl(){Ps=!0;let u,d;s==1&&(Tt>0?(gt=ur[0]=0,bt=ur[1]=Tt-1,u=t[0][gt],d=t[0][bt],ue==2?(u=gt,d=bt):u==d&&(ue==3?[u,d]=ll(u,
u,R.log,!1):ue==4?[u,d]=ri(u,u,R.log,!1):R.time?d=u+ht(86400/N):[u,d]=ol(u,d,li,!0))):(gt=ur[0]=u=null,bt=ur[1]=d=null)),Yn(L,u,d)}let fr,Qo,xl,Sl,Tl,Ol,Ml,Pl,Cl,Bt;function Li(u,d,$,g,_,w){u??=mf,$??=
ii,g??="butt",_??=mf,w??="round",u!=fr&&(h.strokeStyle=fr=u),_!=Qo&&(h.fillStyle=Qo=_),d!=xl&&(h.lineWidth=xl=d),w!=Tl&&(h.lineJoin=Tl=w),g!=Ol&&(h.lineCap=Ol=g),$!=Sl&&h.setLineDash(Sl=$)}function qi(u,d,$,g){
d!=Qo&&(h.fillStyle=Qo=d),u!=Ml&&(h.font=Ml=u),$!=Pl&&(h.textAlign=Pl=$),g!=Cl&&(h.textBaseline=Cl=g)}function El(u,d,$,g,_=0){if(g.length>0&&u.auto(o,Ps)&&(d==null||d.min==null)){let w=Pe(gt,0),x=Pe(
bt,g.length-1),O=$.min==null?Q$(g,w,x,_,u.distr==3):[$.min,$.max];u.min=_n(u.min,$.min=O[0]),u.max=Dt(u.max,$.max=O[1])}}let Fi={min:null,max:null};function pp(){for(let g in P){let _=P[g];Y[g]==null&&
(_.min==null||Y[L]!=null&&_.auto(o,Ps))&&(Y[g]=Fi)}for(let g in P){let _=P[g];Y[g]==null&&_.from!=null&&Y[_.from]!=null&&(Y[g]=Fi)}Y[L]!=null&&Ko(!0);let u={};for(let g in Y){let _=Y[g];if(_!=null){let w=u[g]=
$s(P[g],sg);if(_.min!=null)dt(w,_);else if(g!=L||s==2)if(Tt==0&&w.from==null){let x=w.range(o,null,null,g);w.min=x[0],w.max=x[1]}else w.min=Ie,w.max=-Ie}}if(Tt>0){k.forEach((g,_)=>{if(s==1){let w=g.scale,
x=Y[w];if(x==null)return;let O=u[w];if(_==0){let E=O.range(o,O.min,O.max,w);O.min=E[0],O.max=E[1],gt=bn(O.min,t[0]),bt=bn(O.max,t[0]),bt-gt>1&&(t[0][gt]<O.min&&gt++,t[0][bt]>O.max&&bt--),g.min=dn[gt],
g.max=dn[bt]}else g.show&&g.auto&&El(O,x,g,t[_],g.sorted);g.idxs[0]=gt,g.idxs[1]=bt}else if(_>0&&g.show&&g.auto){let[w,x]=g.facets,O=w.scale,E=x.scale,[q,F]=t[_],W=u[O],oe=u[E];W!=null&&El(W,Y[O],w,q,
w.sorted),oe!=null&&El(oe,Y[E],x,F,x.sorted),g.min=x.min,g.max=x.max}});for(let g in u){let _=u[g],w=Y[g];if(_.from==null&&(w==null||w.min==null)){let x=_.range(o,_.min==Ie?null:_.min,_.max==-Ie?null:
_.max,g);_.min=x[0],_.max=x[1]}}}for(let g in u){let _=u[g];if(_.from!=null){let w=u[_.from];if(w.min==null)_.min=_.max=null;else{let x=_.range(o,w.min,w.max,g);_.min=x[0],_.max=x[1]}}}let d={},$=!1;for(let g in u){
let _=u[g],w=P[g];if(w.min!=_.min||w.max!=_.max){w.min=_.min,w.max=_.max;let x=w.distr;w._min=x==3?jn(w.min):x==4?Ha(w.min,w.asinh):x==100?w.fwd(w.min):w.min,w._max=x==3?jn(w.max):x==4?Ha(w.max,w.asinh):
x==100?w.fwd(w.max):w.max,d[g]=$=!0}}if($){k.forEach((g,_)=>{s==2?_>0&&d.y&&(g._paths=null):d[g.scale]&&(g._paths=null)});for(let g in d)zo=!0,yt("setScale",g);Rt&&V.left>=0&&(po=on=!0)}for(let g in Y)
Y[g]=null}function hp(u){let d=Ka(gt-1,0,Tt-1),$=Ka(bt+1,0,Tt-1);for(;u[d]==null&&d>0;)d--;for(;u[$]==null&&$<Tt-1;)$++;return[d,$]}function $p(){if(Tt>0){let u=k.some(d=>d._focus)&&Bt!=vn.alpha;u&&(h.
globalAlpha=Bt=vn.alpha),k.forEach((d,$)=>{if($>0&&d.show&&(Di($,!1),Di($,!0),d._paths==null)){let g=Bt;Bt!=d.alpha&&(h.globalAlpha=Bt=d.alpha);let _=s==2?[0,t[$][0].length-1]:hp(t[$]);d._paths=d.paths(
o,$,_[0],_[1]),Bt!=g&&(h.globalAlpha=Bt=g)}}),k.forEach((d,$)=>{if($>0&&d.show){let g=Bt;Bt!=d.alpha&&(h.globalAlpha=Bt=d.alpha),d._paths!=null&&Ii($,!1);{let _=d._paths!=null?d._paths.gaps:null,w=d.points.
show(o,$,gt,bt,_),x=d.points.filter(o,$,w,_);(w||x)&&(d.points._paths=d.points.paths(o,$,gt,bt,x),Ii($,!0))}Bt!=g&&(h.globalAlpha=Bt=g),yt("drawSeries",$)}}),u&&(h.globalAlpha=Bt=1)}}function Di(u,d){
let $=d?k[u].points:k[u];$._stroke=$.stroke(o,u),$._fill=$.fill(o,u)}function Ii(u,d){let $=d?k[u].points:k[u],{stroke:g,fill:_,clip:w,flags:x,_stroke:O=$._stroke,_fill:E=$._fill,_width:q=$.width}=$._paths;
q=We(q*Ee,3);let F=null,W=q%2/2;d&&E==null&&(E=q>0?"#fff":O);let oe=$.pxAlign==1&&W>0;if(oe&&h.translate(W,W),!d){let Ce=Vt-q/2,Oe=nn-q/2,ge=Wt+q,X=fn+q;F=new Path2D,F.rect(Ce,Oe,ge,X)}d?Nl(O,q,$.dash,
$.cap,E,g,_,x,w):gp(u,O,q,$.dash,$.cap,E,g,_,x,F,w),oe&&h.translate(-W,-W)}function gp(u,d,$,g,_,w,x,O,E,q,F){let W=!1;E!=0&&G.forEach((oe,Ce)=>{if(oe.series[0]==u){let Oe=k[oe.series[1]],ge=t[oe.series[1]],
X=(Oe._paths||rr).band;ao(X)&&(X=oe.dir==1?X[0]:X[1]);let U,Ue=null;Oe.show&&X&&Y$(ge,gt,bt)?(Ue=oe.fill(o,Ce)||w,U=Oe._paths.clip):X=null,Nl(d,$,g,_,Ue,x,O,E,q,F,U,X),W=!0}}),W||Nl(d,$,g,_,w,x,O,E,q,
F)}let Wi=gs|Xa;function Nl(u,d,$,g,_,w,x,O,E,q,F,W){Li(u,d,$,g,_),(E||q||W)&&(h.save(),E&&h.clip(E),q&&h.clip(q)),W?(O&Wi)==Wi?(h.clip(W),F&&h.clip(F),mr(_,x),dr(u,w,d)):O&Xa?(mr(_,x),h.clip(W),dr(u,
w,d)):O&gs&&(h.save(),h.clip(W),F&&h.clip(F),mr(_,x),h.restore(),dr(u,w,d)):(mr(_,x),dr(u,w,d)),(E||q||W)&&h.restore()}function dr(u,d,$){$>0&&(d instanceof Map?d.forEach((g,_)=>{h.strokeStyle=fr=_,h.
stroke(g)}):d!=null&&u&&h.stroke(d))}function mr(u,d){d instanceof Map?d.forEach(($,g)=>{h.fillStyle=Qo=g,h.fill($)}):d!=null&&u&&h.fill(d)}function bp(u,d,$,g){let _=C[u],w;if(g<=0)w=[0,0];else{let x=_.
_space=_.space(o,u,d,$,g),O=_._incrs=_.incrs(o,u,d,$,g,x);w=bb(d,$,O,g,x)}return _._found=w}function Rl(u,d,$,g,_,w,x,O,E,q){let F=x%2/2;v==1&&h.translate(F,F),Li(O,x,E,q,O),h.beginPath();let W,oe,Ce,
Oe,ge=_+(g==0||g==3?-w:w);$==0?(oe=_,Oe=ge):(W=_,Ce=ge);for(let X=0;X<u.length;X++)d[X]!=null&&($==0?W=Ce=u[X]:oe=Oe=u[X],h.moveTo(W,oe),h.lineTo(Ce,Oe));h.stroke(),v==1&&h.translate(-F,-F)}function _p(u){
let d=!0;return C.forEach(($,g)=>{if(!$.show)return;let _=P[$.scale];if(_.min==null){$._show&&(d=!1,$._show=!1,Ko(!1));return}else $._show||(d=!1,$._show=!0,Ko(!1));let w=$.side,x=w%2,{min:O,max:E}=_,
[q,F]=bp(g,O,E,x==0?ce:I);if(F==0)return;let W=_.distr==2,oe=$._splits=$.splits(o,g,O,E,q,F,W),Ce=_.distr==2?oe.map(U=>dn[U]):oe,Oe=_.distr==2?dn[oe[1]]-dn[oe[0]]:q,ge=$._values=$.values(o,$.filter(o,
Ce,g,F,Oe),g,F,Oe);$._rotate=w==2?$.rotate(o,ge,g,F):0;let X=$._size;$._size=cn($.size(o,ge,g,u)),X!=null&&$._size!=X&&(d=!1)}),d}function wp(u){let d=!0;return Ri.forEach(($,g)=>{let _=$(o,g,$o,u);_!=
Qn[g]&&(d=!1),Qn[g]=_}),d}function yp(){for(let u=0;u<C.length;u++){let d=C[u];if(!d.show||!d._show)continue;let $=d.side,g=$%2,_,w,x=d.stroke(o,u),O=$==0||$==3?-1:1,[E,q]=d._found;if(d.label!=null){let qt=d.
labelGap*O,Jt=ht((d._lpos+qt)*Ee);qi(d.labelFont[0],x,"center",$==2?"top":df),h.save(),g==1?(_=w=0,h.translate(Jt,ht(nn+fn/2)),h.rotate(($==3?-tl:tl)/2)):(_=ht(Vt+Wt/2),w=Jt);let _o=td(d.label)?d.label(
o,u,E,q):d.label;h.fillText(_o,_,w),h.restore()}if(q==0)continue;let F=P[d.scale],W=g==0?Wt:fn,oe=g==0?Vt:nn,Ce=d._splits,Oe=F.distr==2?Ce.map(qt=>dn[qt]):Ce,ge=F.distr==2?dn[Ce[1]]-dn[Ce[0]]:E,X=d.ticks,
U=d.border,Ue=X.show?X.size:0,rt=ht(Ue*Ee),vt=ht((d.alignTo==2?d._size-Ue-d.gap:d.gap)*Ee),qe=d._rotate*-tl/180,lt=M(d._pos*Ee),Ut=(rt+vt)*O,Lt=lt+Ut;w=g==0?Lt:0,_=g==1?Lt:0;let rn=d.font[0],mn=d.align==
1?fs:d.align==2?Ia:qe>0?fs:qe<0?Ia:g==0?"center":$==3?Ia:fs,Sn=qe||g==1?"middle":$==2?"top":df;qi(rn,x,mn,Sn);let Gt=d.font[1]*d.lineGap,ln=Ce.map(qt=>M(i(qt,F,W,oe))),pn=d._values;for(let qt=0;qt<pn.
length;qt++){let Jt=pn[qt];if(Jt!=null){g==0?_=ln[qt]:w=ln[qt],Jt=""+Jt;let _o=Jt.indexOf(`
`)==-1?[Jt]:Jt.split(/\n/gm);for(let Ft=0;Ft<_o.length;Ft++){let rc=_o[Ft];qe?(h.save(),h.translate(_,w+Ft*Gt),h.rotate(qe),h.fillText(rc,0,0),h.restore()):h.fillText(rc,_,w+Ft*Gt)}}}X.show&&Rl(ln,X.filter(
o,Oe,u,q,ge),g,$,lt,rt,We(X.width*Ee,3),X.stroke(o,u),X.dash,X.cap);let Tn=d.grid;Tn.show&&Rl(ln,Tn.filter(o,Oe,u,q,ge),g,g==0?2:1,g==0?nn:Vt,g==0?fn:Wt,We(Tn.width*Ee,3),Tn.stroke(o,u),Tn.dash,Tn.cap),
U.show&&Rl([lt],[1],g==0?1:0,g==0?1:2,g==1?nn:Vt,g==1?fn:Wt,We(U.width*Ee,3),U.stroke(o,u),U.dash,U.cap)}yt("drawAxes")}function Ko(u){k.forEach((d,$)=>{$>0&&(d._paths=null,u&&(s==1?(d.min=null,d.max=
null):d.facets.forEach(g=>{g.min=null,g.max=null})))})}let pr=!1,Al=!1,Cs=[];function vp(){Al=!1;for(let u=0;u<Cs.length;u++)yt(...Cs[u]);Cs.length=0}function Yo(){pr||(fg(Bi),pr=!0)}function kp(u,d=!1){
pr=!0,Al=d,u(o),Bi(),d&&Cs.length>0&&queueMicrotask(vp)}o.batch=kp;function Bi(){if(yl&&(pp(),yl=!1),zo&&(ap(),zo=!1),ir){if(Je(b,fs,Be),Je(b,"top",pt),Je(b,tr,ce),Je(b,nr,I),Je(y,fs,Be),Je(y,"top",pt),
Je(y,tr,ce),Je(y,nr,I),Je(p,tr,Rn),Je(p,nr,uo),m.width=ht(Rn*Ee),m.height=ht(uo*Ee),C.forEach(({_el:u,_show:d,_size:$,_pos:g,side:_})=>{if(u!=null)if(d){let w=_===3||_===0?$:0,x=_%2==1;Je(u,x?"left":"\
top",g-w),Je(u,x?"width":"height",$),Je(u,x?"top":"left",x?pt:Be),Je(u,x?"height":"width",x?I:ce),Ja(u,Lo)}else Zt(u,Lo)}),fr=Qo=xl=Tl=Ol=Ml=Pl=Cl=Sl=null,Bt=1,Rs(!0),Be!=jo||pt!=fo||ce!=yn||I!=mo){Ko(
!1);let u=ce/yn,d=I/mo;if(Rt&&!po&&V.left>=0){V.left*=u,V.top*=d,Zo&&Cn(Zo,ht(V.left),0,ce,I),Xo&&Cn(Xo,0,ht(V.top),ce,I);for(let $=0;$<sn.length;$++){let g=sn[$];g!=null&&(Go[$]*=u,Jo[$]*=d,Cn(g,cn(Go[$]),
cn(Jo[$]),ce,I))}}if(Ve.show&&!cr&&Ve.left>=0&&Ve.width>0){Ve.left*=u,Ve.width*=u,Ve.top*=d,Ve.height*=d;for(let $ in Wl)Je(ns,$,Ve[$])}jo=Be,fo=pt,yn=ce,mo=I}yt("setSize"),ir=!1}Rn>0&&uo>0&&(h.clearRect(
0,0,m.width,m.height),yt("drawClear"),Z.forEach(u=>u()),yt("draw")),Ve.show&&cr&&(hr(Ve),cr=!1),Rt&&po&&(bo(null,!0,!1),po=!1),me.show&&me.live&&on&&(Dl(),on=!1),c||(c=!0,o.status=1,yt("ready")),Ps=!1,
pr=!1}o.redraw=(u,d)=>{zo=d||!1,u!==!1?Yn(L,R.min,R.max):Yo()};function Ll(u,d){let $=P[u];if($.from==null){if(Tt==0){let g=$.range(o,d.min,d.max,u);d.min=g[0],d.max=g[1]}if(d.min>d.max){let g=d.min;d.
min=d.max,d.max=g}if(Tt>1&&d.min!=null&&d.max!=null&&d.max-d.min<1e-16)return;u==L&&$.distr==2&&Tt>0&&(d.min=bn(d.min,t[0]),d.max=bn(d.max,t[0]),d.min==d.max&&d.max++),Y[u]=d,yl=!0,Yo()}}o.setScale=Ll;
let ql,Fl,Zo,Xo,Hi,ji,es,ts,zi,Vi,ze,Ye,Kn=!1,Ot=V.drag,_t=Ot.x,wt=Ot.y;Rt&&(V.x&&(ql=an(L$,y)),V.y&&(Fl=an(q$,y)),R.ori==0?(Zo=ql,Xo=Fl):(Zo=Fl,Xo=ql),ze=V.left,Ye=V.top);let Ve=o.select=dt({show:!0,
over:!0,left:0,width:0,top:0,height:0},e.select),ns=Ve.show?an(A$,Ve.over?y:b):null;function hr(u,d){if(Ve.show){for(let $ in u)Ve[$]=u[$],$ in Wl&&Je(ns,$,u[$]);d!==!1&&yt("setSelect")}}o.setSelect=hr;
function xp(u){if(k[u].show)mt&&Ja(tt[u],Lo);else if(mt&&Zt(tt[u],Lo),Rt){let $=Uo?sn[0]:sn[u];$!=null&&Cn($,-10,-10,ce,I)}}function Yn(u,d,$){Ll(u,{min:d,max:$})}function kn(u,d,$,g){d.focus!=null&&Pp(
u),d.show!=null&&k.forEach((_,w)=>{w>0&&(u==w||u==null)&&(_.show=d.show,xp(w),s==2?(Yn(_.facets[0].scale,null,null),Yn(_.facets[1].scale,null,null)):Yn(_.scale,null,null),Yo())}),$!==!1&&yt("setSeries",
u,d),g&&As("setSeries",o,u,d)}o.setSeries=kn;function Sp(u,d){dt(G[u],d)}function Tp(u,d){u.fill=we(u.fill||null),u.dir=Pe(u.dir,-1),d=d??G.length,G.splice(d,0,u)}function Op(u){u==null?G.length=0:G.splice(
u,1)}o.addBand=Tp,o.setBand=Sp,o.delBand=Op;function Mp(u,d){k[u].alpha=d,Rt&&sn[u]!=null&&(sn[u].style.opacity=d),mt&&tt[u]&&(tt[u].style.opacity=d)}let An,Zn,go,os={focus:!0};function Pp(u){if(u!=go){
let d=u==null,$=vn.alpha!=1;k.forEach((g,_)=>{if(s==1||_>0){let w=d||_==0||_==u;g._focus=d?null:w,$&&Mp(_,w?1:vn.alpha)}}),go=u,$&&Yo()}}mt&&Vo&&At($f,Ne,u=>{V._lock||(ho(u),go!=null&&kn(null,os,!0,ft.
setSeries))});function xn(u,d,$){let g=P[d];$&&(u=u/Ee-(g.ori==1?pt:Be));let _=ce;g.ori==1&&(_=I,u=_-u),g.dir==-1&&(u=_-u);let w=g._min,x=g._max,O=u/_,E=w+(x-w)*O,q=g.distr;return q==3?ps(10,E):q==4?X$(
E,g.asinh):q==100?g.bwd(E):E}function Cp(u,d){let $=xn(u,L,d);return bn($,t[0],gt,bt)}o.valToIdx=u=>bn(u,t[0]),o.posToIdx=Cp,o.posToVal=xn,o.valToPos=(u,d,$)=>P[d].ori==0?r(u,P[d],$?Wt:ce,$?Vt:0):a(u,
P[d],$?fn:I,$?nn:0),o.setCursor=(u,d,$)=>{ze=u.left,Ye=u.top,bo(null,d,$)};function Ui(u,d){Je(ns,fs,Ve.left=u),Je(ns,tr,Ve.width=d)}function Gi(u,d){Je(ns,"top",Ve.top=u),Je(ns,nr,Ve.height=d)}let Es=R.
ori==0?Ui:Gi,Ns=R.ori==1?Ui:Gi;function Ep(){if(mt&&me.live)for(let u=s==2?1:0;u<k.length;u++){if(u==0&&tn)continue;let d=me.values[u],$=0;for(let g in d)wn[u][$++].firstChild.nodeValue=d[g]}}function Dl(u,d){
if(u!=null&&(u.idxs?u.idxs.forEach(($,g)=>{Le[g]=$}):og(u.idx)||Le.fill(u.idx),me.idx=Le[0]),mt&&me.live){for(let $=0;$<k.length;$++)($>0||s==1&&!tn)&&Np($,Le[$]);Ep()}on=!1,d!==!1&&yt("setLegend")}o.
setLegend=Dl;function Np(u,d){let $=k[u],g=u==0&&ue==2?dn:t[u],_;tn?_=$.values(o,u,d)??Jn:(_=$.value(o,d==null?null:g[d],u,d),_=_==null?Jn:{_}),me.values[u]=_}function bo(u,d,$){zi=ze,Vi=Ye,[ze,Ye]=V.
move(o,ze,Ye),V.left=ze,V.top=Ye,Rt&&(Zo&&Cn(Zo,ht(ze),0,ce,I),Xo&&Cn(Xo,0,ht(Ye),ce,I));let g,_=gt>bt;An=Ie,Zn=null;let w=R.ori==0?ce:I,x=R.ori==1?ce:I;if(ze<0||Tt==0||_){g=V.idx=null;for(let O=0;O<k.
length;O++){let E=sn[O];E!=null&&Cn(E,-10,-10,ce,I)}Vo&&kn(null,os,!0,u==null&&ft.setSeries),me.live&&(Le.fill(g),on=!0)}else{let O,E,q;s==1&&(O=R.ori==0?ze:Ye,E=xn(O,L),g=V.idx=bn(E,t[0],gt,bt),q=z(t[0][g],
R,w,0));let F=-10,W=-10,oe=0,Ce=0,Oe=!0,ge="",X="";for(let U=s==2?1:0;U<k.length;U++){let Ue=k[U],rt=Le[U],vt=rt==null?null:s==1?t[U][rt]:t[U][1][rt],qe=V.dataIdx(o,U,g,E),lt=qe==null?null:s==1?t[U][qe]:
t[U][1][qe];if(on=on||lt!=vt||qe!=rt,Le[U]=qe,U>0&&Ue.show){let Ut=qe==null?-10:qe==g?q:z(s==1?t[0][qe]:t[U][0][qe],R,w,0),Lt=lt==null?-10:ne(lt,s==1?P[Ue.scale]:P[Ue.facets[1].scale],x,0);if(Vo&&lt!=
null){let rn=R.ori==1?ze:Ye,mn=$t(vn.dist(o,U,qe,Lt,rn));if(mn<An){let Sn=vn.bias;if(Sn!=0){let Gt=xn(rn,Ue.scale),ln=lt>=0?1:-1,pn=Gt>=0?1:-1;pn==ln&&(pn==1?Sn==1?lt>=Gt:lt<=Gt:Sn==1?lt<=Gt:lt>=Gt)&&
(An=mn,Zn=U)}else An=mn,Zn=U}}if(on||Uo){let rn,mn;R.ori==0?(rn=Ut,mn=Lt):(rn=Lt,mn=Ut);let Sn,Gt,ln,pn,Tn,qt,Jt=!0,_o=Pt.bbox;if(_o!=null){Jt=!1;let Ft=_o(o,U);ln=Ft.left,pn=Ft.top,Sn=Ft.width,Gt=Ft.
height}else ln=rn,pn=mn,Sn=Gt=Pt.size(o,U);if(qt=Pt.fill(o,U),Tn=Pt.stroke(o,U),Uo)U==Zn&&An<=vn.prox&&(F=ln,W=pn,oe=Sn,Ce=Gt,Oe=Jt,ge=qt,X=Tn);else{let Ft=sn[U];Ft!=null&&(Go[U]=ln,Jo[U]=pn,kf(Ft,Sn,
Gt,Jt),yf(Ft,qt,Tn),Cn(Ft,cn(ln),cn(pn),ce,I))}}}}if(Uo){let U=vn.prox,Ue=go==null?An<=U:An>U||Zn!=go;if(on||Ue){let rt=sn[0];rt!=null&&(Go[0]=F,Jo[0]=W,kf(rt,oe,Ce,Oe),yf(rt,ge,X),Cn(rt,cn(F),cn(W),ce,
I))}}}if(Ve.show&&Kn)if(u!=null){let[O,E]=ft.scales,[q,F]=ft.match,[W,oe]=u.cursor.sync.scales,Ce=u.cursor.drag;if(_t=Ce._x,wt=Ce._y,_t||wt){let{left:Oe,top:ge,width:X,height:U}=u.select,Ue=u.scales[W].
ori,rt=u.posToVal,vt,qe,lt,Ut,Lt,rn=O!=null&&q(O,W),mn=E!=null&&F(E,oe);rn&&_t?(Ue==0?(vt=Oe,qe=X):(vt=ge,qe=U),lt=P[O],Ut=z(rt(vt,W),lt,w,0),Lt=z(rt(vt+qe,W),lt,w,0),Es(_n(Ut,Lt),$t(Lt-Ut))):Es(0,w),
mn&&wt?(Ue==1?(vt=Oe,qe=X):(vt=ge,qe=U),lt=P[E],Ut=ne(rt(vt,oe),lt,x,0),Lt=ne(rt(vt+qe,oe),lt,x,0),Ns(_n(Ut,Lt),$t(Lt-Ut))):Ns(0,x)}else Bl()}else{let O=$t(zi-Hi),E=$t(Vi-ji);if(R.ori==1){let oe=O;O=E,
E=oe}_t=Ot.x&&O>=Ot.dist,wt=Ot.y&&E>=Ot.dist;let q=Ot.uni;q!=null?_t&&wt&&(_t=O>=q,wt=E>=q,!_t&&!wt&&(E>O?wt=!0:_t=!0)):Ot.x&&Ot.y&&(_t||wt)&&(_t=wt=!0);let F,W;_t&&(R.ori==0?(F=es,W=ze):(F=ts,W=Ye),Es(
_n(F,W),$t(W-F)),wt||Ns(0,x)),wt&&(R.ori==1?(F=es,W=ze):(F=ts,W=Ye),Ns(_n(F,W),$t(W-F)),_t||Es(0,w)),!_t&&!wt&&(Es(0,0),Ns(0,0))}if(Ot._x=_t,Ot._y=wt,u==null){if($){if(sc!=null){let[O,E]=ft.scales;ft.
values[0]=O!=null?xn(R.ori==0?ze:Ye,O):null,ft.values[1]=E!=null?xn(R.ori==1?ze:Ye,E):null}As(Wa,o,ze,Ye,ce,I,g)}if(Vo){let O=$&&ft.setSeries,E=vn.prox;go==null?An<=E&&kn(Zn,os,!0,O):An>E?kn(null,os,!0,
O):Zn!=go&&kn(Zn,os,!0,O)}}on&&(me.idx=g,Dl()),d!==!1&&yt("setCursor")}let Xn=null;Object.defineProperty(o,"rect",{get(){return Xn==null&&Rs(!1),Xn}});function Rs(u=!1){u?Xn=null:(Xn=y.getBoundingClientRect(),
yt("syncRect",Xn))}function Ji(u,d,$,g,_,w,x){V._lock||Kn&&u!=null&&u.movementX==0&&u.movementY==0||(Il(u,d,$,g,_,w,x,!1,u!=null),u!=null?bo(null,!0,!0):bo(d,!0,!1))}function Il(u,d,$,g,_,w,x,O,E){if(Xn==
null&&Rs(!1),ho(u),u!=null)$=u.clientX-Xn.left,g=u.clientY-Xn.top;else{if($<0||g<0){ze=-10,Ye=-10;return}let[q,F]=ft.scales,W=d.cursor.sync,[oe,Ce]=W.values,[Oe,ge]=W.scales,[X,U]=ft.match,Ue=d.axes[0].
side%2==1,rt=R.ori==0?ce:I,vt=R.ori==1?ce:I,qe=Ue?w:_,lt=Ue?_:w,Ut=Ue?g:$,Lt=Ue?$:g;if(Oe!=null?$=X(q,Oe)?i(oe,P[q],rt,0):-10:$=rt*(Ut/qe),ge!=null?g=U(F,ge)?i(Ce,P[F],vt,0):-10:g=vt*(Lt/lt),R.ori==1){
let rn=$;$=g,g=rn}}E&&(d==null||d.cursor.event.type==Wa)&&(($<=1||$>=ce-1)&&($=Ro($,ce)),(g<=1||g>=I-1)&&(g=Ro(g,I))),O?(Hi=$,ji=g,[es,ts]=V.move(o,$,g)):(ze=$,Ye=g)}let Wl={width:0,height:0,left:0,top:0};
function Bl(){hr(Wl,!1)}let Qi,Ki,Yi,Zi;function Xi(u,d,$,g,_,w,x){Kn=!0,_t=wt=Ot._x=Ot._y=!1,Il(u,d,$,g,_,w,x,!0,!1),u!=null&&(At(Ba,Ua,ec,!1),As(pf,o,es,ts,ce,I,null));let{left:O,top:E,width:q,height:F}=Ve;
Qi=O,Ki=E,Yi=q,Zi=F}function ec(u,d,$,g,_,w,x){Kn=Ot._x=Ot._y=!1,Il(u,d,$,g,_,w,x,!1,!0);let{left:O,top:E,width:q,height:F}=Ve,W=q>0||F>0,oe=Qi!=O||Ki!=E||Yi!=q||Zi!=F;if(W&&oe&&hr(Ve),Ot.setScale&&W&&
oe){let Ce=O,Oe=q,ge=E,X=F;if(R.ori==1&&(Ce=E,Oe=F,ge=O,X=q),_t&&Yn(L,xn(Ce,L),xn(Ce+Oe,L)),wt)for(let U in P){let Ue=P[U];U!=L&&Ue.from==null&&Ue.min!=Ie&&Yn(U,xn(ge+X,U),xn(ge,U))}Bl()}else V.lock&&
(V._lock=!V._lock,bo(d,!0,u!=null));u!=null&&(Ho(Ba,Ua),As(Ba,o,ze,Ye,ce,I,null))}function Rp(u,d,$,g,_,w,x){if(V._lock)return;ho(u);let O=Kn;if(Kn){let E=!0,q=!0,F=10,W,oe;R.ori==0?(W=_t,oe=wt):(W=wt,
oe=_t),W&&oe&&(E=ze<=F||ze>=ce-F,q=Ye<=F||Ye>=I-F),W&&E&&(ze=ze<es?0:ce),oe&&q&&(Ye=Ye<ts?0:I),bo(null,!0,!0),Kn=!1}ze=-10,Ye=-10,Le.fill(null),bo(null,!0,!0),O&&(Kn=O)}function tc(u,d,$,g,_,w,x){V._lock||
(ho(u),kl(),Bl(),u!=null&&As(gf,o,ze,Ye,ce,I,null))}function nc(){C.forEach(_b),vl(o.width,o.height,!0)}qo(nl,ms,nc);let ss={};ss.mousedown=Xi,ss.mousemove=Ji,ss.mouseup=ec,ss.dblclick=tc,ss.setSeries=
(u,d,$,g)=>{let _=ft.match[2];$=_(o,d,$),$!=-1&&kn($,g,!0,!1)},Rt&&(At(pf,y,Xi),At(Wa,y,Ji),At(hf,y,u=>{ho(u),Rs(!1)}),At($f,y,Rp),At(gf,y,tc),ei.add(o),o.syncRect=Rs);let $r=o.hooks=e.hooks||{};function yt(u,d,$){
Al?Cs.push([u,d,$]):u in $r&&$r[u].forEach(g=>{g.call(null,o,d,$)})}(e.plugins||[]).forEach(u=>{for(let d in u.hooks)$r[d]=($r[d]||[]).concat(u.hooks[d])});let oc=(u,d,$)=>$,ft=dt({key:null,setSeries:!1,
filters:{pub:Mf,sub:Mf},scales:[L,k[1]?k[1].scale:null],match:[Pf,Pf,oc],values:[null,null]},V.sync);ft.match.length==2&&ft.match.push(oc),V.sync=ft;let sc=ft.key,Hl=Sd(sc);function As(u,d,$,g,_,w,x){
ft.filters.pub(u,d,$,g,_,w,x)&&Hl.pub(u,d,$,g,_,w,x)}Hl.sub(o);function Ap(u,d,$,g,_,w,x){ft.filters.sub(u,d,$,g,_,w,x)&&ss[u](null,d,$,g,_,w,x)}o.pub=Ap;function Lp(){Hl.unsub(o),ei.delete(o),co.clear(),
Qa(nl,ms,nc),f.remove(),Ne?.remove(),yt("destroy")}o.destroy=Lp;function jl(){yt("init",e,t),Ai(t||e.data,!1),Y[L]?Ll(L,Y[L]):kl(),cr=Ve.show&&(Ve.width>0||Ve.height>0),po=on=!0,vl(e.width,e.height)}return k.
forEach(Ni),C.forEach(mp),n?n instanceof HTMLElement?(n.appendChild(f),jl()):n(o,jl):jl(),o}St.assign=dt;St.fmtNum=ai;St.rangeNum=ol;St.rangeLog=ll;St.rangeAsinh=ri;St.orient=Do;St.pxRatio=Ee;St.join=
ug;St.fmtDate=ci,St.tzDate=yg;St.sync=Sd;{St.addGap=ob,St.clipGaps=cl;let e=St.paths={points:Ed};e.linear=Rd,e.stepped=lb,e.bars=ab,e.spline=cb}var Fd=150,ys=[.001,.01,.1,1,10,60,600,3600,21600,86400,604800],vs=e=>getComputedStyle(document.documentElement).getPropertyValue(`--${e}`).trim();function En(e){let{title:t,times:n,lines:o,format:s,log:r}=e,
a=be(null),i=be(void 0),c=be(e),[f,m]=j(null);c.current=e,Fe(()=>{let p=a.current,b=new St({...wb(()=>c.current,m),width:p.clientWidth,height:Fd},[[]],p);i.current=b;let y=new ResizeObserver(()=>b.setSize(
{width:p.clientWidth,height:Fd})),v=()=>b.redraw(!1,!0);return y.observe(p),addEventListener("theme",v),document.fonts.ready.then(v),()=>{y.disconnect(),removeEventListener("theme",v),b.destroy()}},[]),
Fe(()=>{let p=o.map(({values:b})=>r?b.map(y=>y===null?y:Math.max(y,ys[0])):b);i.current?.setData([n,...p])},[n]);let h=({values:p})=>(f===null?p.findLast(b=>b!==null):p[f])??null;return l`<section class="card plot">
		<header>
			<h2>${t}</h2>
			<div class="aside">${f!==null&&n[f]?Re(n[f]):Er()}</div>
		</header>
		<div class="legend">
			${o.map(p=>l`
				<span class="key ${p.colour}">${p.label} <b>${s(h(p))}</b></span>
			`)}
		</div>
		<div class="canvas" ref=${a} role="img" aria-label="${t}, over time"></div>
	</section>`}function wb(e,t){let{lines:n,log:o,tick:s}=e(),r={stroke:()=>vs("muted"),font:"11px Inter, sans-serif",ticks:{show:!1}};return{legend:{show:!1},padding:[12,16,0,0],cursor:{y:!1,drag:{x:!1},
sync:{key:"time"},points:{size:6}},scales:{y:o?{distr:3,range:(i,c,f)=>{let m=Math.min(ys.findLastIndex(p=>p<=(c??.01)),ys.length-2),h=ys.find((p,b)=>b>m&&p>=(f??1))??f;return[ys[Math.max(m,0)],h]}}:{
range:(i,c,f)=>[0,Math.max((f??0)*1.1,4)]}},axes:[{...r,size:26,space:70,grid:{show:!1},values:(i,c,f,m,h)=>c.map(p=>h>=86400||Ds(p)==="00:00"?Wc(p):Ds(p))},{...r,size:60,space:28,grid:{stroke:()=>vs(
"line"),width:1},values:(i,c)=>c.map(f=>f===null?"":s(f)),...o&&{splits:(i,c,f,m)=>ys.filter(h=>h>=f&&h<=m),filter:(i,c)=>c}}],series:[{},...n.map(i=>({width:1.5,stroke:()=>vs(i.colour),dash:i.dashed?
[4,4]:void 0,fill:i.filled?()=>`${vs(i.colour)}1f`:void 0,points:{show:!1,size:3,fill:()=>vs(i.colour),filter:yb}}))],hooks:{setCursor:[i=>t(i.cursor.idx??null)],draw:[i=>vb(i,e().marks)]}}}function yb(e,t){
let n=Array.from(e.data[t]??[]);return n.flatMap((o,s)=>o!==null&&(n[s-1]??n[s+1]??null)===null?[s]:[])}function vb(e,t){let{ctx:n,bbox:o}=e,s=St.pxRatio;n.save(),n.strokeStyle=n.fillStyle=vs("muted"),
n.lineWidth=s,n.font=`${10*s}px Inter, sans-serif`,n.textAlign="center",n.textBaseline="bottom",n.setLineDash([2*s,3*s]);let r=-1/0;for(let{at:a,kind:i}of t){let c=Math.min(Math.round(e.valToPos(a,"x",
!0)),o.left+o.width);if(!(c>=o.left))continue;n.beginPath(),n.moveTo(c,o.top),n.lineTo(c,o.top+o.height),n.stroke();let f=Math.max(c,o.left+14*s);f-r>40*s&&n.fillText(i,r=f,o.top)}n.restore()}var Dd=[["hour","Hour"],["day","Day"],["week","Week"]];function Vn(e){return Dd.some(([t])=>t===e.range)?e.range:"hour"}function Un({range:e}){return l`<${Mn} label="Time range" options=${Dd} param="range" value=${e} />`}
function ks(e,t){return D(re("history",{range:e,...t}),e==="hour"?Se*2:je)}function ml(e,t){if(!e)return null;let n=e[t].slice(-1-Math.ceil(60/e.step),-1).filter(o=>o!==null);return n.length?n.reduce(
(o,s)=>o+s)*60/(n.length*e.step):null}var kb=30;function $i(e,t){return Math.max(Math.min(e.findIndex(n=>n!==null)-1,t-kb),0)}function gi({from:e,step:t},n){let o=Mt()-(e+(n.length-1)*t),s=n.length-+(o<
30),r=$i(n,s),a=c=>(c??[]).slice(r,s),i=c=>a(c.map((f,m)=>f===null?f:f*60/(m===c.length-1?Math.min(o,t):t)));return{times:a(n).map((c,f)=>e+(r+f)*t),cut:a,perMinute:i}}function Id(e){let{times:t,cut:n,
perMinute:o}=gi(e,e.pushed);return{times:t,pushed:o(e.pushed),done:o(e.done),failed:o(e.failed),postponed:o(e.postponed),waiting:n(e.waiting),wait_p50:n(e.wait_p50),wait_p95:n(e.wait_p95),run_p50:n(e.
run_p50),run_p95:n(e.run_p95)}}function xs({history:e,backlog:t=!0}){let{data:n}=e,o=at(()=>n&&Id(n),[n]);if(!n||!o)return l`<div class="plots absent"><${ee} of=${e} /></div>`;if(!n.tracked)return l`<${A}>
			<${te} title="No history">
				Nothing has happened here lately, or it is not among the 200 busiest, which have a history of their own.
			<//>
		<//>`;let s={times:o.times,marks:n.marks,format:Xe,tick:Fn},r=[{label:"Pushed",colour:"faint",values:o.pushed},{label:"Completed",colour:"accent",values:o.done,filled:!0},{label:"Failed",colour:"bad",
values:o.failed},...o.postponed.some(Boolean)?[{label:"Postponed",colour:"warn",values:o.postponed}]:[]],a=[{label:"Ready",colour:"accent",values:o.waiting,filled:!0}];return l`<div class="plots">
		<${En} key=${r.length} ...${s} title="Jobs a minute" lines=${r} />
		${t&&l`<${En} ...${s} title="Ready jobs" lines=${a} />`}
	</div>`}function Ss({history:{data:e}}){let t=at(()=>e&&Id(e),[e]);if(!e?.tracked||!t)return null;let n={times:t.times,marks:e.marks,format:ve,tick:ve,log:!0},o=(s,r)=>[{label:"p95",colour:"faint",values:r},
{label:"p50",colour:"accent",values:s}];return l`<div class="plots">
		<${En} ...${n} title="Wait time" lines=${o(t.wait_p50,t.wait_p95)} />
		<${En} ...${n} title="Run time" lines=${o(t.run_p50,t.run_p95)} />
	</div>`}var bi=["concurrency","rate","group_concurrency","group_rate"],Wd=e=>e.endsWith("rate");function Bd(e,t){let n=e[t];return n?typeof n=="string"?n:`${T(n)} at a time${t==="group_concurrency"&&n===1?", \
in order":""}`:"no limit"}function Hd({queue:e}){let{limits:t,configured_limits:n,override_until:o}=e,s=bi.filter(i=>t[i]||n[i]);if(s.length===0&&!o)return null;let r=s.map(i=>[Us(i),l`<div class="limit">
		<b>${Bd(t,i)}</b>
		${t[i]!==n[i]&&l`<span class="muted">in place of ${Bd(n,i)}</span>`}
		${e.waits_for===i&&l`<${ie} tone="accent">Reached<//>`}
	</div>`]);return l`<${A} title="Limits" aside="for the whole cluster">
		<${Yt} rows=${r} />
		${o&&l`<footer>
			<span>The override ends <${fe} at=${o} /></span>
			<${et} verb="End override" act=${async()=>(await ke("DELETE",le("queues",e.queue,"limits")),{text:`The configured limits of ${e.queue} apply again.`})} style="small" />
		</footer>`}
	<//>`}function jd({queue:{queue:e,limits:t,configured_limits:n}}){let o=async r=>{let a=bi.filter(c=>r[c]!=="").map(c=>[c,Wd(c)?r[c].replace(/^0$/,""):Number(r[c])]),i=Number(r.for);return await ke("\
POST",le("queues",e,"limits"),{for:i,...Object.fromEntries(a)}),`The limits of ${e} are changed for ${De(i)}.`},s=bi.map(r=>l`<${Hn} label=${Us(r)}>
		<input name=${r} autocomplete="off" placeholder=${n[r]||"no limit"}
			...${Wd(r)?{}:{type:"number",min:0}}
			defaultValue=${t[r]===n[r]?"":String(t[r]||0)} />
	<//>`);return l`<${so} label="Limit…" of=${e} title="Override the limits of ${e}" verb="Override"
			act=${o}>
		<p>
			An empty field stays as configured, and 0 lifts a limit.
			Write a rate as <code>10/s</code>, <code>5/10s</code> or <code>100/m burst 20</code>.
		</p>
		<div class="fields">${s}</div>
		<${Ys} />
	<//>`}function zd({queue:e}){return l`<${so} label="Pause for…" of=${e} title="Pause ${e} for a time" verb="Pause" act=${async n=>(await ke("POST",le("queues",e,"pause"),{for:Number(n.for)}),`Pause\
d ${e} for ${De(Number(n.for))}.`)}>
		<p>What runs now will finish. The queue resumes by itself.</p>
		<${Ys} />
	<//>`}function Vd({queue:{paused:e,paused_until:t,held_until:n}}){if(e&&!t)return null;let o=t&&n&&Date.parse(n)>Date.parse(t)?n:t??n;return o&&l`<span class="muted">resumes <${fe} at=${o} /></span>`}var xb=10;function pl({pending:e,delayed:t,reserved:n,failed:o,completed:s}){return{ready:e,delayed:t,reserved:n,failed:o,completed:s}}function Ud({params:e,overview:t}){let n=e.order==="name"?"name":
"load",o=Et(e),s=D(re("queues",{match:e.match,order:n,limit:ut,offset:o||""}),$e),r=D("history/queues?range=hour",je),{data:a}=s,i=[["load","Fullest"],["name","A to Z"]],c=e.match?l`<${te} title="No queue has such a name">Try a shorter part of it.<//>`:
l`<${_i} />`;return l`<${de} title="Queues">
			<${xt} label="Find a queue" value=${e.match} />
			<${Mn} label="Order" param="order" value=${n} options=${i} />
		<//>
		<${A}>
			${!a&&l`<${ee} of=${s} />`}
			${a?.total===0&&c}
			${!!a?.total&&l`
				<${wi} queues=${a.queues} unserved=${t.unserved} hour=${r.data} />
				<${Nt} from=${o} total=${a.total} />
			`}
		<//>`}function _i(){return l`<${te} title="No queues yet">
		Add a <code>[[worker]]</code> with its queues to pogod.toml, or a <code>[queue.NAME]</code> for remote workers.
		Then push a job.
	<//>`}function hl({queue:e,unserved:t}){if(e.paused)return l`<${ie} tone="warn">Paused<//>`;if(t.includes(e.queue))return l`<${ie} tone="bad">No worker<//>`;if(e.held_until)return l`<${ie} tone="warn">Held<//>`;
let n=e.waits_for;return n&&l`<span class="badge accent" title="Its jobs wait for ${oo(n)}">
		${zr(n)}
	</span>`}var Gd=e=>e.paused||!!e.held_until;function wi({queues:e,unserved:t,hour:n,brief:o}){let s=new Map(n?.rows.map(m=>[m.queue,m])),r=Fa(),a=m=>{let h=r?.(m);return!h||!m.waiting_since||Mt()-H(m.
waiting_since)<xb?null:l`<p class="remark muted">Backlog ${Da(h)}</p>`},i=(m,h,p)=>({title:m,style:`number w6 ${p}`,cell:b=>l`<${In} n=${pl(b)[h]} href=${S("jobs",{queue:b.queue,state:h})}
			label="${m.toLowerCase()} in ${b.queue}" tone=${h==="failed"?"bad":void 0} />`}),c=m=>{let h=s.get(m.queue);return h&&n?.seconds?Xe(h.done*60/n.seconds):pe},f=[{title:"Queue",cell:m=>l`<div class="with-badge">
				<a class="row" href=${S("queue",{name:m.queue})}>${m.queue}</a>
				<${hl} queue=${m} unserved=${t} />
			</div>${a(m)}`},i("Ready","ready",""),!o&&i("Delayed","delayed","medium"),!o&&i("Reserved","reserved","medium"),i("Failed","failed",""),{title:"Oldest wait",style:"number w7 small",cell:m=>m.waiting_since?
st(m.waiting_since):l`<span class="faint">${pe}</span>`},!o&&{title:"Completed/min",style:"number w8 large",cell:c},!o&&{title:"Run p95",style:"number w7 large",cell:m=>ve(s.get(m.queue)?.run_p95??null)},
!o&&nt()&&{title:"Actions",style:"buttons w7 medium",cell:m=>l`<${Ws} kind="queues" name=${m.queue} paused=${Gd(m)} style="small" />`}];return l`<${_e} label="Queues" columns=${f} rows=${e}
		id=${m=>m.queue} />`}function Jd({params:e,overview:t}){let{name:n=""}=e,o=D(le("queues",n),$e),s=Vn(e),r=ks(s,{queue:n}),a=ro({queue:n}),{data:i}=o,c=i&&l`
		<${hl} queue=${i} unserved=${t.unserved} /><${Vd} queue=${i} />
	`,f=l`<${de} title=${n} above=${["Queues",S("queues")]} badge=${c}>
		${i&&l`
			<${Ws} kind="queues" name=${n} paused=${Gd(i)} />
			${t.limits&&l`<${zd} queue=${n} /><${jd} queue=${i} />`}
			<${Un} range=${s} />
		`}
	<//>`;if(!i)return l`${f}<${ee} of=${o} />`;let m=p=>({value:T(pl(i)[p]),href:S("jobs",{queue:n,state:p})}),h=i.waits_for?/pause|hold/.test(i.waits_for)?"a resume":"a limit":"a process";return l`${f}
		<div class="figures">
			<${Me} label="Ready" ...${m("ready")} note="wait for ${h}" />
			<${Me} label="Oldest wait" value=${i.waiting_since?st(i.waiting_since):pe}
				note="of those" />
			<${Me} label="Delayed" ...${m("delayed")} note="are not due yet" />
			<${Me} label="Reserved" ...${m("reserved")} note="by workers" />
			<${Me} label="Failed" ...${m("failed")} note="wait for you"
				tone=${i.failed?"bad":void 0} />
			<${Me} label="Completed" ...${m("completed")} note="are kept" />
		</div>
		${o.problem?.status!==404&&l`<${Sb} queue=${i} />`}
		<div class="restraints"><${Hd} queue=${i} /><${uf} queue=${i} /></div>
		<${xs} history=${r} />
		<${Ss} history=${r} />
		<${lo} polled=${a} filter=${{queue:n}} />`}function Sb({queue:e}){let t=Fa(e.queue);if(!t)return null;let n=t(e);return l`<${Q} tone=${n?.outlook==="grows"?"warn":"calm"}>
		The backlog ${n?Da(n):e.pending?"has no forecast yet":"is clear"}.
	<//>`}var $l=e=>({of:e,jobs:[],scanned:0,total:0,cursor:"",requests:0,searching:!0});function Qd(e,t){let n=re("jobs",e),[o,s]=j($l(n)),r=be(o),a=be(new AbortController),i=m=>s(r.current=m);async function c(m,h){
a.current.abort();let{signal:p}=a.current=new AbortController;for(let b=m;b.searching;){try{let y=Math.min(h-b.jobs.length,4*ut),v=await On(re("jobs",{...e,limit:y,cursor:b.cursor??""}),p),M=new Set(b.
jobs.map(k=>k.id)),N=[...b.jobs,...v.jobs.filter(k=>!M.has(k.id))];b={of:n,jobs:N,scanned:b.scanned+v.scanned,total:v.total,reach:v.reach,cursor:v.next_cursor,requests:b.requests+1,searching:v.next_cursor!==
null&&N.length<h}}catch(y){b={...r.current,searching:!1,problem:ct(y)}}if(p.aborted)return;i(b)}}Fe(()=>{i($l(n));let m=ua(async(h,p)=>{let{jobs:b,requests:y,searching:v,cursor:M,problem:N}=r.current,
k=y<=1&&!v&&(M===null||b.length>=ut||!!N),C=Math.max(b.length,Is().rows??0,ut);(p||k&&!ls(t.current))&&await c($l(n),C)},$e*1.5);return()=>{m(),a.current.abort()}},[n]);let f=o.of===n?o:$l(n);return fa(
f.searching&&f.requests===0),{...f,more(){i({...f,searching:!0,problem:void 0}),Nr({rows:f.jobs.length+ut}),c(r.current,f.jobs.length+ut)},stop(){a.current.abort(),i({...r.current,searching:!1})}}}function Kd({
reach:e}){if(!e)return null;let t=e.queues.flatMap(({queue:r,since:a})=>a?[`${st(a)} in ${r}`]:[]),n=e.queues.filter(({since:r})=>!r).map(({queue:r})=>r),o=e.total-e.queues.length,s=[e.total===0&&"Com\
pleted jobs are found only while they are kept.",n.length>0&&`Completed jobs are not kept in ${n.join(", ")}.`,t.length>0&&`Completed jobs reach back ${t.join(", ")}. Older ones may be gone.`,o>0&&`${B(
o,"more queue has","more queues have")} dropped some.`];return l`<p class="reach muted">${s.filter(Boolean).join(" ")}</p>`}var Tb={q:"Anywhere",id:"Id",name_contains:"Name",name:"Whole name",tag:"Tag",group:"Group",text:"Payload",error:"Error"};function Yd({params:e,overview:t}){let{queue:n,state:o,reason:s,group:r}=e,a=Object.
keys(e).filter(C=>C!=="queue"&&C!=="state"),{data:i}=D(n?le("queues",n):"",$e),c=n?i?.queue===n&&pl(i):t.jobs,f=o==="failed"&&!s&&Aa(e),m=Aa(e)?{...e,state:""}:{queue:n,reason:s},h=ro(f||s?m:void 0),p=be(
null),b=Qd(e,p),y=Kt(h.data?.reasons.find(({key:C})=>C===s)?.label??""),v=Kr(e,y).filter(({key:C})=>C!=="state"),M=n&&i&&l`<${hl} queue=${i} unserved=${t.unserved} />`,N=a.length===0&&c,k=b.jobs.some(
C=>C.waits_for==="group_hold");return l`<${de} title="Jobs" above=${n&&[n,S("queue",{name:n})]} badge=${M}>
			${n&&r&&t.limits&&l`<${qa} queue=${n} group=${r} held=${k} />`}
			<${af} filter=${e} reason=${y} />
		<//>
		<${Ob} queue=${n} />
		<${nf} filter=${e} reloadedAt=${t.reloaded_at} />
		${v.length>0&&l`<div class="chips">
			${v.map(({key:C,label:P,value:G})=>l`<a class="chip" href=${xe({[C]:""})} title=${G}>
				<span class="unseen">Remove the filter </span>
				<span class="muted">${P}</span>
				<bdi>${G}</bdi>
				<${Ht} name="close" />
			</a>`)}
		</div>`}
		<nav class="tabs" aria-label="States">
			<a href=${xe({state:"",reason:""})} aria-current=${!o}>
				All <span>${N&&T(Object.values(N).reduce((C,P)=>C+P))}</span>
			</a>
			${Object.entries(hn).map(([C,P])=>l`
				<a aria-current=${C===o} href=${xe({state:C,reason:C==="failed"?s:""})}>
					${P} <span>${N&&T(N[C])}</span>
				</a>
			`)}
		</nav>
		${f&&(h.data?.reasons.length??0)>1&&l`
			<${lo} polled=${h} filter=${e} most=${4} />
		`}
		<div ref=${p}><${Pb} results=${b} state=${o} narrowed=${a.length>0} /></div>
		<${Kd} reach=${b.reach} />`}function Ob({queue:e=""}){let[t,n]=j(e),[o,s]=j(!1);Ct(()=>n(e),[e]);let r=D(o?re("queues",{match:t.trim(),order:"load",limit:20}):"",je);function a(i){i.preventDefault();
let{field:c,words:f}=i.target;to(xe({queue:t.trim(),...f.value.trim()&&{[c.value]:f.value.trim()}})),f.value=""}return l`<form class="search" role="search" onSubmit=${a}>
		<input type="search" name="words" aria-label="Search jobs"
			placeholder="Id, name, tag, error, or order: 1234" />
		<select name="field" aria-label="Where to search">
			${Object.entries(Tb).map(([i,c])=>l`<option value=${i}>${c}</option>`)}
		</select>
		<input list="queues" aria-label="Queue" placeholder="All queues" autocomplete="off" value=${t}
			onInput=${i=>n(i.currentTarget.value)}
			onFocus=${()=>s(!0)} onBlur=${()=>s(!1)} />
		<datalist id="queues">${r.data?.queues.map(i=>l`<option value=${i.queue}></option>`)}</datalist>
		<button>Search</button>
	</form>`}var Mb=new Map([["ready","Pushed"],["delayed","Due"],["reserved","Started"],["failed","Failed"],["completed","Ended"]]);function Pb({results:e,state:t="",narrowed:n}){let{jobs:o,searching:s,
cursor:r,scanned:a,total:i,requests:c,problem:f}=e,m=Br(o.some(y=>y.state==="reserved"&&y.progress)),h=[{title:"Job",cell:y=>l`<${Cb} job=${y} withState=${!t} latest=${m(y)} />`},{title:"Queue",style:"\
w9 medium",cell:y=>l`<a class="quiet" href=${xe({queue:y.queue})}>${y.queue}</a>`},{title:"Attempts",style:"number w6 large muted",cell:y=>l`<span title=${Ir(y)}>${pu(y)}</span>`},{title:Mb.get(t)??"W\
hen",style:"number w7 muted",cell:y=>Dr(y)?"no time-out":l`<${fe} at=${y.ended_at??y.reserved_at??y.due_at??y.pushed_at} />`},nt()&&t!=="completed"&&{title:"Actions",style:"buttons w9 small",cell:y=>l`<${Jr} job=${y} inRow />`}],
p=c>0&&r!==null,b=n?`${B(o.length,"job")} found in ${T(a)} of ${T(Math.max(i,a))}`:`${T(o.length)} of ${T(i)}`;return l`<${A}>
		${f&&(ct(f).status===404?l`<${te} title="No queue has this name">
				Look in <a href=${xe({queue:""})}>all queues</a>, or see <a href=${S("queues")}>their names</a>.
			<//>`:l`<${Q} tone="bad">${he(f.message)}<//>`)}
		${n&&p&&l`<div class="searching" role="status">
			<span>${s?"Searching\u2026 ":""}${b}</span>
			<progress aria-label="Searched" value=${Math.min(a/(i||1),1)}></progress>
			<button class="small" onClick=${s?e.stop:e.more}>
				${s?"Stop":"Search on"}
			</button>
		</div>`}
		${o.length>0&&l`
			<${_e} label="Jobs" columns=${h} rows=${o} id=${y=>y.id} />
			<footer>
				<span>${p?b:B(o.length,"job")}</span>
				${p&&l`
					<button aria-disabled=${s} onClick=${()=>s||e.more()}>Show more</button>
				`}
			</footer>
		`}
		${c===0&&!f&&l`<div class="loading"></div>`}
		${o.length===0&&r===null&&l`<${Nb} state=${t} narrowed=${n} />`}
	<//>`}function Cb({job:e,withState:t,latest:n}){let o=at(()=>qu(e.payload,e.tags),[e.payload,e.id]),s=e.waits_for&&e.waits_for!=="pause"&&`Waits for ${oo(e.waits_for)}`,r=at(()=>({progress:e.progress}),
[e]);return r.progress=n??r.progress,l`<div class="with-badge">
			<a class="row" href=${ot(e)}>${e.name?l`<${kt} name=${e.name} />`:e.id}</a>
			${(t||e.stopping||e.stopped)&&l`<${Gr} job=${e} />`}
			${e.original_id!==e.id&&l`<${ie}>Retried<//>`}
		</div>
		${e.dead_letter&&l`<p class="muted">Report of a failed job</p>`}
		${o&&l`<p class="arguments">${o}</p>`}
		${e.progress&&e.state!=="completed"&&l`
			<${Pn} of=${r.progress} running=${e.state==="reserved"} />
		`}
		${e.awaits&&l`<p class="muted"><${Ks} awaits=${e.awaits} /></p>`}
		${e.children&&l`<${ka} of=${e.children} />`}
		${e.parent&&l`<p class="muted"><${Ur} parent=${e.parent} /></p>`}
		${(e.group||s)&&l`<p class="grouped muted">
			${e.group&&l`<a class="tag" href=${xe({queue:e.queue,group:e.group})} title=${e.group}>
				<span class="muted">Group </span><bdi>${e.group}</bdi>
			</a>`}
			<span>${s}</span>
		</p>`}
		${e.reason&&e.state!=="completed"&&l`
			<p class="reason ${e.state==="failed"?"bad":"muted"}">${Kt(e.reason)}</p>
		`}`}var Eb=new Map([["ready",["No job is ready","Each job has found a free process."]],["delayed",["No job is delayed","Jobs show here while they wait for their time, an attempt, a signal or childre\
n."]],["reserved",["No job is reserved","A job shows here while a worker runs it."]],["failed",["No failed jobs","A job that has used up its attempts is kept here, until you retry or delete it."]],["c\
ompleted",["No completed jobs","A queue's max_completed and retain_completed say how many it keeps."]]]);function Nb({state:e,narrowed:t}){if(t)return l`<${te} title="No job matches">
			${e?l`Remove a filter, or <a href=${xe({state:"",reason:""})}>look in all states</a>.`:"Remove a filter."}
		<//>`;let[n,o]=Eb.get(e)??["No jobs yet","Push one with pogo_queue_push(), or with pogod queue push."];return l`<${te} title=${n}>${o}<//>`}function em({params:{prefix:e,from:t},overview:n}){return n.locks?l`<${de} title="Locks"><${xt} label="Name begins with" param="prefix" value=${e} /><//>
		<${Rb} />
		<${Ab} prefix=${e} from=${t} />`:l`<${de} title="Locks" />
			<${A}>
				<${te} title="The cluster's feature level is too low for locks">
					Locks and values need level 2. It rises once all <a href=${S("cluster")}>nodes</a> run this
					version of pogod, and none has <code>feature_level</code> in its pogod.toml.
				<//>
			<//>`}var Zd=.9;function Rb(){let{data:e}=D("kv",$e);if(!e)return l`<div class="figures absent"></div>`;let{locks:t,values:n,capacity:o,waiters:s,totals:r}=e,a=Object.entries({locks:t,values:n}).map(
([c,f])=>({name:c,share:Math.max(f.keys/o.keys,f.bytes/o.bytes),note:`${Qt(f.bytes)} of ${Qt(o.bytes)}`})),i=`of at most ${Fn(o.keys)}`;return l`${a.map(({name:c,share:f})=>f>=Zd&&l`<${Q} tone="warn">
			<b>The space for ${c} is ${xo(f)} full.</b> When it is full, new ones are refused.
		<//>`)}
		<div class="figures">
			<${Me} label="Locks held" value=${T(t.keys)} note=${i} />
			<${Me} label="Waiting for a lock" value=${T(s)} note="calls on this node" />
			<${Me} label="Locks taken" value=${T(r.acquired)}
				note="so far; ${Fn(r.forced)} freed by force" />
			<${Me} label="Values" value=${T(n.keys)} note=${i} />
			${a.map(({name:c,share:f,note:m})=>l`<${Me} label="Space used by ${c}"
				value=${xo(f)} note=${m} tone=${f>=Zd?"warn":void 0} />`)}
		</div>`}function Ab({prefix:e,from:t}){let n=D(re("locks",{prefix:e,cursor:t,limit:ut}),$e),o=is();if(!n.data)return l`<${A}><${ee} of=${n} /><//>`;let{locks:s,cursor:r,now:a}=n.data,i=[{title:"Lock",
style:"lock",cell:({name:c})=>l`<${Fb} name=${c} />`},{title:"Holder",style:"holder",cell:({name:c,origin:f,node:m,owner:h,holder:p})=>l`<${Db} origin=${f} />
				<p class="muted" title="Owner ${h}">on <bdi>${o(m)}</bdi>, owner <bdi>${h}</bdi></p>
				<${Ib} state=${p} name=${c} />`},yi("Held for","w7",({since:c})=>l`
			<time datetime=${c} title="Since ${Re(H(c))}">${st(c)}</time>
		`),yi("Expires","w9",c=>l`<${Wb} lock=${c} at=${a} />`),yi("Fence","w8 muted",({fence:c})=>l`<span title="Fencing number ${c}">${c}</span>`),nt()&&{title:"Actions",style:"buttons w6",cell:c=>l`<${Bb} lock=${c} />`}];
return l`<div class="locks"><${A}>
		${s.length===0?l`<${Lb} prefix=${e} paged=${!!(t||r)} />`:l`<${_e} label="Locks" columns=${i} rows=${s}
				id=${c=>c.name} />`}
		${(t||r)&&l`<footer>
			<span>In the order of their names</span>
			<div class="actions">
				${t&&l`<a class="button" href=${xe({from:""})}>First</a>`}
				${r&&l`<a class="button" href=${xe({from:r})}>Next</a>`}
			</div>
		</footer>`}
	<//></div>`}function yi(e,t,n){return{title:e,style:`number ${t}`,cell:o=>l`<p class="repeated">${e}</p>${n(o)}`}}function Lb({prefix:e,paged:t}){return t?l`<${te} title="No lock on this page">They were released, or have expired.<//>`:
e?l`<${te} title="No lock name begins with that">
			Upper and lower case differ, and Laravel's names begin with the prefix of its cache.
			See <a href=${xe({prefix:""})}>all locks</a>.
		<//>`:l`<${te} title="No lock is held">
		Take one with <code>pogo_lock_acquire()</code>, or with <code>Cache::lock()</code> on one of pogod's cache
		stores. It shows here until it is released or expires.
	<//>`}var tm="laravel_unique_job:",qb=[[tm,"Unique job"],["laravel-queue-overlap:","Job without overlapping"],["framework/schedule-","Scheduled task"]];function Fb({name:e}){let[t,n]=qb.find(([s])=>e.
includes(s))??[];if(!t)return l`<bdi>${gl(e)}</bdi>`;let o=e.slice(0,e.indexOf(t)+t.length);return l`<bdi><span class="muted">${gl(o)}</span>${gl(e.slice(o.length))}</bdi>
		<a class="tag" href=${xe({prefix:o,from:""})}>${n}</a>`}function gl(e){return e.match(/[^:/\\]*[:/\\]*/g)?.map(t=>l`${t}<wbr />`)}function Db({origin:e}){if(!e)return l`<span class="muted">Not recorded</span>`;
let{kind:t,name:n,id:o}=e,s=t==="job"?ot(e):t==="schedule"&&S("schedule",{name:n}),r=l`<${kt} name=${n||o} />`;return l`<div title=${n}>
		<span class="muted">${t==="api"?"API":t[0].toUpperCase()+t.slice(1)} </span>
		${s?l`<a href=${s}>${r}</a>`:r}
	</div>`}var Xd={running:{text:"Still runs",tone:"good",hint:"What took this lock has not ended."},ended:{text:"Has ended",tone:"warn",hint:"It did not release the lock. That may be intended, as for a\
 unique job that waits."},unknown:{text:"Not known if it runs",tone:"calm",hint:"Its node does not answer, or cannot see it: a page of php-fpm, a remote worker, or an HTTP client."}};function Ib({state:e="\
unknown",name:t}){let{text:n,tone:o,hint:s}=Xd[e]??Xd.unknown,r=e==="ended"&&t.includes(tm);return l`<p class="holder-state" title=${s}><${ie} tone=${r?"calm":o}>${n}<//></p>`}function Wb({lock:{expires_in:e,
tied:t},at:n}){let o=H(n)+(e??0),s=o-Mt()<1?"now":`in ${De(o-Mt())}`;return l`${e!==null&&l`<span title=${Re(o)}>${s}</span>`}
		${e===null&&(t?"with its job":"never")}
		${e!==null&&t&&l`<p class="muted">or with its job</p>`}`}function Bb({lock:{name:e,owner:t,fence:n,holder:o}}){let s=async()=>{let a=await ke("POST","locks/force-release",{name:e,fence:n});return a.
ok?{text:"Released the lock."}:a.fence?{text:"The lock has changed hands, and was not released. Look at its new holder.",bad:!0}:{text:"The lock was free already."}},r=l`<b><bdi>${gl(e)}</bdi></b> is held by <bdi>${t}</bdi>.
		${" "}${o==="ended"?"What took it has ended.":"The holder is not stopped, and is not told."}
		${" "}Others can take the lock at once, so the work that it guards may run twice at the same time.`;return l`<${et} verb="Release" of=${e} style="small" act=${s} ask=${["Release this lock?",r]} />`}var Hb=["pushed","done","failed","wait_p50","wait_p95","run_p50","run_p95"],nm=({name:e,queue:t})=>e?{name:e}:{queue:t,unnamed:1},om=e=>D(re("history/names",{range:e}),Se*2),sm=(e,t)=>t?Xe(e.done*60/t):
pe,rm=({done:e,failed:t})=>t?`${Xe(Math.round(t*1e3/(e+t))/10)}%`:pe;function lm(e,t){let n=e?.slower?.find(({name:o,queue:s})=>o===t.name&&s===t.queue);return n?`Slower since the reload: from ${ve(n.
before)} to ${ve(n.after)}`:""}function am({params:e,overview:t}){let n=Vn(e),o=om(n),s=Hb.find(v=>v===e.order)??"done",r=Et(e),{rows:a=[],other:i=null,seconds:c=0}=o.data??{},f=new Map(a.map(v=>[v,lm(
o.data,v)])),m=a.filter(v=>as(v.name||v.queue,e.match)).sort((v,M)=>(M[s]??-1)-(v[s]??-1)),h=!e.order&&!!o.data?.slower;h&&m.sort((v,M)=>+!f.get(v)-+!f.get(M)),i&&!e.match&&m.push(i);let p=(v,M,N)=>({
title:v,order:M,style:`number w7 ${N}`,cell:k=>ve(k[M])}),b=[{title:"Name",cell:v=>v===i?l`<span class="muted">All others</span>`:l`<a class="row"
						href=${S("name",{name:v.name,queue:v.name?"":v.queue,range:e.range})}>
					${v.name?l`<${kt} name=${v.name} />`:l`<span class="muted">Unnamed in </span>${v.queue}`}
				</a>
				${f.get(v)&&l`<p class="remark warn">${f.get(v)}</p>`}`},{title:"Completed",order:"done",style:"number w7",cell:v=>T(v.done)},{title:"A minute",style:"number w6 large",cell:v=>sm(v,c)},{title:"Fai\
led",order:"failed",style:"number w6",cell:v=>v===i?T(v.failed):l`<${In} n=${v.failed} tone="bad" label="failed"
					href=${S("jobs",{state:"failed",...nm(v)})} />`},{title:"Share",style:"number w5 large muted",cell:rm},p("Wait p50","wait_p50","large"),p("Wait p95","wait_p95","medium"),p("Run p50","run_p50","me\
dium"),p("Run p95","run_p95","small")],y=e.match?"No job has had such a name":`No jobs in the last ${n}`;return l`<${de} title="Names">
			<${xt} label="Find a name" value=${e.match} />
			<${Un} range=${n} />
		<//>
		${!t.names&&l`<${Q} tone="calm">Jobs get names once all nodes run this version of pogod.<//>`}
		<${A}>
			${!o.data&&l`<${ee} of=${o} />`}
			${o.data&&m.length===0&&l`<${te} title=${y}>
				Push jobs with the option <code>name</code>, and each kind gets a row here.
				Laravel's jobs are named after their class.
			<//>`}
			${m.length>0&&l`
				<${_e} label="Names" columns=${b} order=${h?void 0:s}
					rows=${m.slice(r,r+ut)}
					id=${v=>`${v.queue} ${v.name}`} />
				<${Nt} from=${r} total=${m.length} />
			`}
		<//>`}function im({params:e}){let{name:t="",queue:n=""}=e,o=nm(e),s=Vn(e),r=ks(s,o),a=ro(o),{data:i}=om(s),c=i?.rows.find(h=>h.name===t&&(t||h.queue===n)),f=c&&lm(i,c),m=["Names",S("names",{range:e.
range})];return l`<${de} title=${t||`Unnamed in ${n}`} above=${m}>
			<a class="button" href=${S("jobs",o)}>Show its jobs</a>
			<${Un} range=${s} />
		<//>
		${f&&l`<${Q} tone="warn">${f}, in the median.<//>`}
		<div class="figures">
			<${Me} label="Completed" value=${c?T(c.done):pe}
				note="${c&&i?sm(c,i.seconds):0} a minute"
				href=${S("jobs",{state:"completed",...o})} />
			<${Me} label="Failed" value=${c?T(c.failed):pe}
				note=${c?.failed?`${rm(c)} of those that ended`:`in the last ${s}`}
				tone=${c?.failed?"bad":void 0} href=${S("jobs",{state:"failed",...o})} />
			<${Me} label="Wait p50" value=${ve(c?.wait_p50??null)} note="half start sooner" />
			<${Me} label="Wait p95" value=${ve(c?.wait_p95??null)} note="1 in 20 waits longer" />
			<${Me} label="Run p50" value=${ve(c?.run_p50??null)} note="half are quicker" />
			<${Me} label="Run p95" value=${ve(c?.run_p95??null)} note="1 in 20 runs longer" />
		</div>
		<${xs} history=${r} backlog=${!1} />
		<${Ss} history=${r} />
		<${lo} polled=${a} filter=${o} />`}function cm(e){return(e?`last backup ${De(e.age_seconds)} ago`:"no backup yet").replaceAll(" ","\xA0")}function*um(e){e?.overdue&&(yield{tone:"warn",href:S("schedules"),text:`The last good backup is ${De(
e.age_seconds)} old.`,advice:"See whether its schedule fails, is paused or was removed."})}var jb={piled_up:"Rows pile up",unswept:"Nobody sweeps it"};function fm({list:e}){if(!e?.total)return null;let{outboxes:t,total:n}=e;return l`<${A} title=${n===1?"Outbox":"Outboxes"} aside="Jobs that wait in a database">
		<ul class="outboxes">${t.map(o=>l`<${zb} key=${o.name} outbox=${o} />`)}</ul>
		${n>t.length&&l`<footer>
			<span>${T(t.length)} of ${T(n)}. <code>pogod outbox ls</code> lists all.</span>
		</footer>`}
	<//>`}function zb({outbox:e}){let{name:t,waiting:n,refused:o,refusal:s,oldest_age:r,swept_ago:a,stale:i,receipts:c,trouble:f}=e,m=[[i?"Were waiting":"Waiting",a===null?pe:T(n)],["Refused",a===null?pe:
T(o)],["Oldest row",r===null?pe:De(r)],["Receipts",T(c)]];return l`<li>
		<div>
			<div class="name">
				<bdi>${t}</bdi>
				${f&&l`<${ie} tone="warn">${jb[f]??f}<//>`}
			</div>
			<p class="muted"><${Vb} outbox=${e} /></p>
		</div>
		<dl>${m.map(([h,p])=>l`<div><dt>${h}</dt><dd>${p}</dd></div>`)}</dl>
		${s&&l`<p class="refusal"><span class="muted">Refused:</span> <bdi>${s}</bdi></p>`}
	</li>`}function Vb({outbox:{swept_ago:e,stale:t,sweeper:n}}){return e===null?l`<b>Never swept</b>`:t?l`<b>Not swept for ${De(e)}</b>, last by <bdi>${n}</bdi>`:l`Swept ${De(e)} ago by <bdi>${n}</bdi>`}
function*dm(e){for(let{name:t,problem:n,advice:o}of e?.outboxes??[])n&&(yield{tone:"warn",text:`Outbox ${t}: ${n}.`,advice:he(o)})}var Ub=[["reload","Since reload"],["1h","Hour"],["24h","Day"],["168h","Week"]],Gb=["failed","requests","p50","p95"],mm=5;function pm({params:e}){let{since:t="1h",route:n=""}=e,o=D(re("pages",{since:t,
route:n}),["reload","1h"].includes(t)?$e:je),{data:s}=o,r=n?["Pages",S("pages",{since:e.since})]:void 0,a=l`<${de} title=${n||"Pages"} above=${r}>
		${!n&&l`<${xt} label="Find a route" value=${e.match} />`}
		<${Mn} label="Time range" options=${Ub} param="since" value=${t} />
	<//>`;return s?l`${a}
		${s.missing.map(({node:i,reason:c})=>l`<${Q} tone="warn">
			<b>The pages of node ${i} are missing.</b> ${he(c)}
		<//>`)}
		<${_m} sums=${s.total} label="Requests" note="since ${Re(H(s.since))}" />
		<${Jb} pages=${s} params=${e} />
		${s.errors.length>0&&l`<${Qb} errors=${s.errors.filter(i=>gm(i,e))} />`}
		<${Yb} range=${Kb(s.since)} route=${n} />
		${s.nodes.length+s.missing.length>1&&l`<${Zb} nodes=${s.nodes} />`}`:l`${a}<${ee} of=${o} />`}function hm({pages:e}){if(e.requests===0&&e.failed_since_reload===0)return null;let t=e.missing.length>0?
`${B(e.missing.length,"node is","nodes are")} missing`:`in the last ${e.seconds/60} minutes`;return l`<${_m} sums=${e} label="Pages" note=${t} href=${S("pages")} />`}function*$m({seconds:e,requests:t,
failed:n,failing:o,failed_since_reload:s,worst:r,missing:a}){let i=S("pages",{since:"reload"}),c=`in the last ${e/60} minutes`;if(o>0){let f=o<n?T(o):"All";yield{tone:n>=t/20?"bad":"warn",href:i,text:`${T(
n)} of ${B(t,"page")} failed ${c}.`,advice:`${f} of them since the last reload${r?`, most often ${vi(r)}`:""}.`}}else if(s>0){let f=`${B(s,"page has","pages have")} failed since the last reload.`;yield{
tone:"calm",href:i,text:f,advice:`None has ${c}.`}}else if(n>0){let f=`${B(n,"page")} failed ${c}.`;yield{tone:"calm",href:S("pages"),text:f,advice:"None has since the last reload."}}if(a.length>0){let f=`\
The pages of ${B(a.length,"node")} are not counted here.`;yield{tone:"calm",href:S("pages"),text:f,advice:he(a[0].reason)}}}var vi=({method:e,route:t})=>`${e} ${t}`,gm=(e,t)=>as(vi(e),t.match),bm=({failed:e,
requests:t})=>e?xo(e/t):pe;function _m({sums:e,label:t,note:n,href:o}){return l`<div class="figures four">
		<${Me} label=${t} value=${T(e.requests)} note=${n} href=${o} />
		<${Me} label="Failed pages" value=${T(e.failed)} tone=${e.failed?"bad":void 0}
			note=${e.failed?`${bm(e)} of them`:"no 5xx"} href=${o} />
		<${Me} label="Page time p50" value=${ve(e.p50)} note="half are quicker" href=${o} />
		<${Me} label="Page time p95" value=${ve(e.p95)} note="1 in 20 takes longer" href=${o} />
	</div>`}var wm=[{title:"Requests",order:"requests",style:"number w6 small",cell:e=>T(e.requests)},{title:"Failed",order:"failed",style:"number w6",cell:({failed:e})=>e?l`<b class="bad">${T(e)}</b>`:l`<span class="faint">0</span>`},
{title:"Share",style:"number w5 medium muted",cell:bm},{title:"p50",order:"p50",style:"number w6 medium",cell:e=>ve(e.p50)},{title:"p95",order:"p95",style:"number w6",cell:e=>ve(e.p95)}];function ym({
route:e}){return l`<a class="row route" href=${xe({route:e.route,match:"",from:""})}>
		<span class="muted">${e.method}</span> <bdi>${e.route}</bdi>
	</a>`}function Jb({pages:{routes:e,other:t},params:n}){let o=Gb.find(i=>i===n.order)??"failed",s=Et(n),r=e.filter(i=>gm(i,n)).sort((i,c)=>(c[o]??-1)-(i[o]??-1));t&&!n.match&&r.push({...t,method:"",route:"",
guessed:!1});let a=[{title:"Route",cell:i=>i.route?l`<${ym} route=${i} />`:l`<span class="muted">All others</span>`},...wm];return l`<${A}>
		${r.length===0&&l`<${te} title=${n.match?"No such route":"No pages in this time"}>
			Each request that PHP answers is counted here. Static files and WebSockets are not.
		<//>`}
		${r.length>0&&l`
			<${_e} label="Routes" columns=${a} order=${o} rows=${r.slice(s,s+ut)}
				id=${i=>`${i.guessed} ${vi(i)}`} />
			<${Nt} from=${s} total=${r.length} />
		`}
		${r.some(i=>i.guessed)&&l`<footer>
			<p>Some routes are guessed from paths. A page names its own with <code>pogo_page_route()</code>.</p>
		</footer>`}
	<//>`}function Qb({errors:e}){let[t,n]=j(!1),o=be(null),s=be(e);if(ls(o.current)||(s.current=e),e.length===0)return null;let r=e.length>mm&&l`<button class="link" onClick=${()=>n(!t)}>
		${t?"Show fewer":`Show all ${T(e.length)}`}
	</button>`;return l`<${A} title="Latest errors" aside=${r}>
		<ul class="page-errors" ref=${o}>
			${(t?s.current:s.current.slice(0,mm)).map(a=>l`<li>
				<div>
					<${ie} tone="bad">${a.status}${a.status<500&&", cut off"}<//>
					<${ym} route=${a} />
					<span class="muted"><${fe} at=${a.at} /> on <bdi>${a.node}</bdi></span>
				</div>
				<p class=${a.message?"":"muted"}>${a.message||"The page gave no reason."}</p>
			</li>`)}
		</ul>
	<//>`}function Kb(e){let t=(Mt()-H(e))/3600;return t>24.5?"week":t>1.05?"day":"hour"}function Yb({range:e,route:t}){let n=D(re("history/pages",{range:e,route:t}),e==="hour"?Se*2:je),{data:o}=n,s=at(()=>o&&
gi(o,o.requests),[o]);if(!o||!s)return l`<div class="plots absent"><${ee} of=${n} /></div>`;let r={times:s.times,marks:o.marks},a=[{label:"Requests",colour:"accent",values:s.perMinute(o.requests),filled:!0},
{label:"Failed",colour:"bad",values:s.perMinute(o.failed)}],i=[{label:"p95",colour:"faint",values:s.cut(o.p95)},{label:"p50",colour:"accent",values:s.cut(o.p50)}];return l`<div class="plots">
		<${En} ...${r} title="Pages a minute" lines=${a} format=${Xe} tick=${Fn} />
		<${En} ...${r} title="Page time" lines=${i} format=${ve} tick=${ve} log />
	</div>`}function Zb({nodes:e}){let t=[{title:"Node",cell:n=>l`<bdi>${n.node}</bdi>`},{title:"Since",style:"number w8 large muted",cell:n=>l`<${fe} at=${n.since} />`},...wm.map(n=>({...n,order:void 0}))];
return l`<${A} title="By node">
		<${_e} label="Pages by node" columns=${t} rows=${e}
			id=${n=>n.node} />
	<//>`}var Io=e=>e.remote_workers?.total??0;function vm({params:e,progressOf:t}){let n=Et(e),o=re("remote-workers",{match:e.match,limit:ut,offset:n||""}),s=D(o,$e),{data:r}=s;return l`<${A} title="Remote workers" aside=${r&&
`${T(r.running)} of ${T(r.total)} busy`}>
		${!r&&l`<${ee} of=${s} />`}
		${r?.incomplete&&l`<${Q} tone="warn">
			Workers without a job may be missing: a node has not reported all of them.
		<//>`}
		${r?.total===0&&l`<${te} title="No remote worker${e.match?" has such a name":""}">
			One is listed while it holds a job, and for 30 seconds after its last poll.
		<//>`}
		${!!r?.total&&l`
			<${Xb} workers=${r.workers} progressOf=${t} />
			<${Nt} from=${n} total=${r.total} />
		`}
	<//>`}function Xb({workers:e,progressOf:t}){let n=[{title:"Worker and queues",style:"remote-worker",cell:({worker:{name:r,queues:a}})=>l`<bdi>${r}</bdi>
				<p class="muted" title=${a.join(", ")}>${a.join(", ")}</p>`},{title:"Job",cell:r=>l`<${e0} ...${r} progressOf=${t} />`},{title:"Running",style:"number w6 small",cell:({job:r})=>r&&st(r.since)},{title:"\
Times out",style:"number w8 medium",cell:({job:r})=>r&&l`<${fe} at=${r.lease_ends_at} />`},nt()&&{title:"Actions",style:"buttons w7",cell:({worker:r,job:a})=>a&&l`<${jr} job=${a} worker=${r.name} inRow />`}],
o=r=>r.jobs.length?r.jobs.map(a=>({worker:r,job:a})):[{worker:r}],s=({worker:r,job:a})=>`${a?r.jobs.indexOf(a):0} ${r.name}`;return l`<${_e} label="Remote workers" columns=${n} rows=${e.flatMap(o)} id=${s} />`}
function e0({worker:e,job:t,progressOf:n}){if(!t)return l`None<p class="muted">polled <${fe} at=${e.polled_at} /></p>`;let o=t===e.jobs.at(-1)?e.job_count-e.jobs.length:0;return l`<a href=${ot(t)}>${t.
name?l`<${kt} name=${t.name} />`:t.id}</a>
		<p class="muted">
			of ${t.queue}${t.attempt>1&&`, attempt ${t.attempt}`}
			${o>0&&`, and ${B(o,"more job")}`}
		</p>
		<${Pn} of=${n(t)} running />`}var km={running:["Running","accent"],ok:["Succeeded","good"],failed:["Failed","bad"],cut_off:["Cut off","bad"],unknown:["Result unknown","calm"]},xm=({id:e})=>S("scheduled-task",{id:e});function Sm({task:e}){
return e.paused?l`<${ie} tone="warn">Paused<//>`:e.hanging_since?l`<${ie} tone="bad">Hanging<//>`:e.failing_since?l`<${ie} tone="bad">Failing<//>`:e.stayed_out_at&&l`<${ie} tone="bad">Overdue<//>`}function t0({
task:{last_run:e,skipped_at:t}}){if(t&&(!e||e.ended_at&&H(t)>H(e.started_at)))return l`Skipped<p class="muted"><${fe} at=${t} /></p>`;if(!e)return l`<span class="faint">${pe}</span>`;let[n,o]=km[e.outcome];
return l`<span class=${o}>${n}</span><p class="muted"><${fe} at=${e.started_at} /></p>`}var n0=[{title:"Task",cell:e=>l`<div class="with-badge">
				<a class="row" href=${xm(e)}><${kt} name=${e.name} /></a>
				<${Sm} task=${e} />
			</div>
			<p class="arguments"><bdi>${e.rule}</bdi></p>
			${e.problem&&l`<p class="arguments"><bdi class="bad">${e.problem}</bdi></p>`}`},{title:"Last run",style:"w8 medium",cell:e=>l`<${t0} task=${e} />`},{title:"Took",style:"number w6 large",cell:({last_run:e})=>e?.
ended_at?ve(e.duration_ms/1e3):pe},{title:"Next",style:"number w8",cell:({next_at:e})=>e&&H(e)<=Mt()?"due":l`<${fe} at=${e} />`}];function ki({schedule:e,params:t}){let n=Et({from:t["tasks-from"]??""}),
o={schedule:e,match:t.task,limit:ut,offset:n||""},s=D(re("scheduled-tasks",o),Se),r=s.data;if(!s.problem&&!r?.total&&!t.task)return null;let a=l`<${xt} label="Find a task" param="task" page="tasks-from" value=${t.
task} />`;return l`<${A} title="Scheduled tasks" aside=${a}>
		${!r&&l`<${ee} of=${s} />`}
		${r?.total===0&&l`<${te} title="No scheduled task has such a name" />`}
		${!!r?.total&&l`
			<${_e} label="Scheduled tasks" columns=${n0} rows=${r.tasks}
				id=${i=>i.id} />
			<${Nt} from=${n} total=${r.total} param="tasks-from" />
		`}
		${r?.full&&l`<footer>
			<span class="warn">pogod lists no more tasks than these. Further ones run, but are not watched.</span>
		</footer>`}
	<//>`}function Tm({params:{id:e=""}}){let t=D(le("scheduled-tasks",e),$e*2);if(!t.data||t.problem?.status===404)return l`<${de} title="Scheduled task" above=${["Schedules",S("schedules")]} />
			<${ee} of=${t} />`;let{task:n,runs:o}=t.data,s=S("schedule",{name:n.schedule}),r=n.schedule.startsWith("remote/"),a=[["What",n.detail&&l`<code><bdi>${n.detail}</bdi></code>`],["Rule",l`<code><bdi>${n.
rule}</bdi></code>`],["Next",n.next_at&&`${Re(H(n.next_at))}, ${Dn(n.next_at)}`],["Schedule",r?n.schedule:l`<a href=${s}>${n.schedule}</a>`],["Runs",T(n.runs)],["Failed",n.failed>0&&T(n.failed)],["Han\
ging since",n.hanging_since&&Re(H(n.hanging_since))],["Failing since",n.failing_since&&Re(H(n.failing_since))],["Last skipped",n.skipped_at&&`${Dn(n.skipped_at)}: ${n.skip_reason}`]],i=o.find(c=>c.error)??
o.find(c=>c.ended_at);return l`<${de} title=${n.name} above=${["Schedules",S("schedules")]}
			badge=${l`<${Sm} task=${n} />`}>
			<${o0} task=${n} />
		<//>
		${n.stayed_out_at&&l`<${Q} tone="bad">
			<b>It is overdue: it was due at ${Re(H(n.stayed_out_at))}, and has not run.</b>${" "}
			${r?"Check that its scheduler runs, and reaches pogod.":l`<a href=${s}>The runs of its schedule</a> may show why.`}
		<//>`}
		<div class="job">
			<${A} title="Runs">
				${o.length===0&&l`<${te} title="It has not run yet">
					Its runs will show here, each with its output.
				<//>`}
				${o.length>0&&l`<ol class="timeline">
					${o.map(c=>l`<${s0} key=${c.started_at} run=${c} open=${c===i} />`)}
				</ol>`}
			<//>
			<div class="stack">
				<${A} title="Details"><${Yt} rows=${a} /><//>
			</div>
		</div>`}function o0({task:e}){return l`<${et} verb="Forget" act=${async()=>(await ke("DELETE",le("scheduled-tasks",e.id)),to(S("schedules")),{text:`Forgot ${e.name}.`})} ask=${["Forget the runs of t\
his task?","That ends its notice. The task goes on running, and is listed again without its earlier runs.","Keep them"]} />`}function s0({run:e,open:t}){let[n,o]=km[e.outcome];return l`<li class="event-${o}">
		<header>
			<h3>${n} <span class="muted">${e.ended_at&&`after ${ve(e.duration_ms/1e3)}`}</span></h3>
			<span class="muted">${Re(H(e.started_at))}</span>
		</header>
		<${No} text=${e.error} open=${t} />
		<${Zs} text=${e.output} open=${t} />
	</li>`}function r0(e){return e.hanging_since?["hangs",`A run began ${Dn(e.hanging_since)}, and has not ended.`]:e.failing_since?["is failing",e.problem]:["is overdue",`It was due ${Dn(e.stayed_out_at??
"")}.`]}function*Om(e){let{first:t=[],total:n=0}=e??{};for(let o of t){let[s,r]=r0(o);yield{tone:"warn",href:xm(o),text:`The scheduled task \u201C${o.name}\u201D ${s}.`,advice:r}}if(n>t.length){let o=`${B(
n-t.length,"more scheduled task has","more scheduled tasks have")} trouble.`;yield{tone:"warn",href:S("schedules"),text:o}}}var l0=4;function Pm({overview:e}){let t=D("doctor",je),n=D("notices",je),[o,s]=j(!1),r=c0(e,n.data?.open??[],t.data?.findings??[]),a=r.filter(({tone:b})=>b!=="calm"),i=Math.min(Math.max(a.length,2),l0),
c=a[0]?.tone??"good",f=a.length?`${B(a.length,"thing needs","things need")} attention`:"All is well",m=B(e.nodes.total,"node"),h=B(e.queues.total,"queue"),p=(o?r:r.slice(0,i)).map(({tone:b,text:y,advice:v,
href:M})=>l`<li class=${b}>
		<p>${M?l`<a href=${M}>${y}</a>`:l`<b>${y}</b>`} <span class="muted">${v}</span></p>
	</li>`);return l`<section class="card health" aria-label="Health">
		<header>
			<h2 class=${c}><${Ht} name=${c} />${f}</h2>
			<div class="aside">${m} · ${h} · ${a0(e)} · ${cm(e.backup)}</div>
		</header>
		${r.length>0&&l`<ul>${p}</ul>`}
		${r.length>i&&l`<footer>
			<button class="link" onClick=${()=>s(!o)}>
				${o?"Show fewer":i0(a.length-i,r.length-Math.max(a.length,i))}
			</button>
		</footer>`}
	</section>`}function a0(e){let t=B(e.processes.total,"worker process","worker processes");if(Io(e)===0)return t;let n=B(Io(e),"remote worker");return e.processes.total>0?`${t} \xB7 ${n}`:n}function i0(e,t){
return`Show ${[e>0&&`${e} more`,t>0&&B(t,"hint")].filter(Boolean).join(", and ")}`}function c0(e,t,n){let o=[...u0(e),...um(e.backup),...dm(e.outboxes),...Om(e.troubled_tasks),...f0(e,t),...d0(e.notes,
n)],s=["bad","warn","calm"];return[...$m(e.pages),...o].sort((r,a)=>s.indexOf(r.tone)-s.indexOf(a.tone))}function*u0({nodes:e,ready:t,reason:n,names:o}){let s=S("cluster");e.leader?t||(yield{tone:"bad",
href:s,text:"This node is not ready.",advice:he(n)}):yield{tone:"bad",href:s,text:"The cluster has no leader.",advice:"Nothing can change until most of its voting nodes are up."};let r=e.leader?"The o\
thers go on without it. Start it again, or replace it.":"Start it again.";for(let a of e.down)yield{tone:"bad",href:s,text:`Node ${a} is down.`,advice:r};for(let a of o?e.silent:[])yield{tone:"warn",href:s,
text:`Node ${a} does not answer.`,advice:"It may hang, or be overloaded."}}function*f0({unserved:e,schedules:t,queues:n,jobs:o},s){for(let r of e)yield{tone:"warn",href:S("queue",{name:r}),text:`No wo\
rker takes the jobs of ${r}.`,advice:"Add the queue to a [[worker]] and reload the configuration, or start a remote worker for it."};for(let r of t.failing)yield{tone:"warn",href:S("schedule",{name:r}),
text:`The schedule ${r} is failing.`,advice:"Its runs show why."};for(let r of t.paused_names)yield{tone:"warn",href:S("schedule",{name:r}),text:`The schedule ${r} is paused.`,advice:"It starts no run\
 until you resume it."};for(let{kind:r,subject:a,text:i}of s){let c={tone:"warn",text:he(i)};if(r==="wait"&&!e.includes(a)){let f=n.limited.find(({queue:m})=>m===a);yield{...c,href:S(a?"queue":"queues",
{name:a}),advice:f?`Its jobs wait for ${oo(f.waits_for)}, so more processes would not help.`:"Give it more processes or remote workers, or look for slow jobs."}}else if(r==="failures")yield{...c,href:S(
"jobs",{state:"failed",queue:a}),advice:o.failed?"Mend the cause, then retry them.":"None of them is left."};else if(r==="remote_job_silent")yield{...c,href:S("workers"),advice:"Otherwise a job stays \
reserved until its lease ends."};else if(r==="worker_failing")yield{...c,tone:"bad",href:S("workers"),advice:"It is started again after each crash."};else if(r==="schedule_missed"){let f=S(a?"schedule":
"schedules",{name:a}),h=(a?t.missed.includes(a):t.missed.length>0)?"Back-fill it, if that work is still needed.":"It goes on with its next run.";yield{...c,href:f,advice:h}}}if(o.failed>0){let r=`${B(
o.failed,"job has","jobs have")} failed.`;yield{tone:"warn",href:S("jobs",{state:"failed"}),text:r,advice:"Look at the reasons, then retry or delete."}}if(n.paused_total===1){let[r]=n.paused;yield{tone:"\
calm",href:S("queue",{name:r}),text:`The queue ${r} is paused.`,advice:"Its jobs wait until you resume it."}}else if(n.paused_total>1){let r=n.paused.join(", ")+(n.paused_total>n.paused.length?", \u2026":
".");yield{tone:"calm",href:S("queues"),text:`${B(n.paused_total,"queue")} are paused:`,advice:r}}}var Mm=/^(?:member .* cannot be reached|process \d+ is not ready|no worker |\w+ outbox(?:es)? ha)/;function*d0(e,t){
let n=t.filter(o=>o.advice!=="do what the line says");for(let{check:o,level:s,text:r,advice:a}of n)if(!(s==="ok"||/^queues?\b/.test(o)||o==="failed pages"||Mm.test(r)))if(o==="node"){let i=r.startsWith(
"daemon ")?S("workers"):void 0;yield{tone:s==="problem"?"bad":"warn",href:i,text:he(r),advice:he(a)}}else{let i=`${o[0].toUpperCase()}${o.slice(1)}:`;yield{tone:s==="problem"?"bad":"calm",text:i,advice:`${r}\
. ${he(a)}`}}for(let o of e.filter(s=>!Mm.test(s))){let[,s=o,r=""]=/^(.{12,}?)[:.] (.*)$/s.exec(o)??[];n.some(a=>a.text.startsWith(s)&&a.text!==o)||(yield{tone:"warn",text:he(s),advice:he(r)})}}function Cm({params:e,overview:t}){let n=Vn(e),o=ks(n),s=D(n==="hour"?"":"history?range=hour",$e*5),r=o.data?.step===10?o.data:s.data,a=D("queues?order=load&limit=6",$e*2),i=ro({}),{jobs:c,oldest:f}=t;
return l`<${de} title="Overview"><${Un} range=${n} /><//>
		<${Pm} overview=${t} />
		<div class="figures">
			<${Me} label="Pushed" value=${Xe(ml(r,"pushed"))}
				note="jobs a minute" href=${S("names")} />
			<${Me} label="Completed" value=${Xe(ml(r,"done"))}
				note="jobs a minute" href=${S("jobs",{state:"completed"})} />
			<${Me} label="Ready" value=${T(c.ready)}
				note="and ${T(c.delayed)} delayed" href=${S("jobs",{state:"ready"})} />
			<${Me} label="Oldest wait" value=${f?st(f.since):pe}
				note=${f?`in ${f.queue}`:c.ready?"all are paused or parked":"no job waits"}
				href=${f?S("queue",{name:f.queue}):S("queues")} />
			<${Me} label="Reserved" value=${T(c.reserved)}
				note="on ${m0(t)}" href=${S("workers")} />
			<${Me} label="Failed" value=${T(c.failed)} tone=${c.failed?"bad":void 0}
				note="${Xe(ml(r,"failed"))} more a minute" href=${S("jobs",{state:"failed"})} />
		</div>
		<${hm} pages=${t.pages} />
		<${fm} list=${t.outboxes} />
		<${xs} history=${o} />
		<div class="halves">
			<${lo} polled=${i} />
			<${A} title="Fullest queues" aside=${l`<a href=${S("queues")}>All queues</a>`}>
				${!a.data&&l`<${ee} of=${a} />`}
				${a.data?.total===0&&l`<${_i} />`}
				${!!a.data?.total&&l`
					<${wi} queues=${a.data.queues} unserved=${t.unserved} brief />
				`}
			<//>
		</div>
		<${Ss} history=${o} />`}function m0(e){let t=B(e.processes.total,"process","processes"),n=Io(e);return n===0?t:e.processes.total>0?`${t}, ${T(n)} remote`:B(n,"remote worker")}function Em({schedule:{name:e,backfill_from:t,missed_reason:n}}){let{data:o}=D(t?le("schedules",e,"missed"):"",Se),[s,r]=[o?.slots[0],o?.slots.at(-1)];if(!o||!s||!r)return null;let a=B(o.slots.length,
"run"),i=s===r?`of ${Re(H(s))}`:`from ${Re(H(s))} to ${Re(H(r))}`,c=async()=>{let{ids:h}=await ke("POST",re(le("schedules",e,"backfill-missed"),{from:s,to:r}));return{text:`Pushed ${B(h.length,"job")}\
 of ${e}.`}},f=[`Back-fill ${a} of ${e}?`,`Each run ${i} is pushed now, the oldest first.`,"Cancel"],m=l`<${et} verb="Back-fill ${a}" act=${c} ask=${f} style="primary" />`;return l`<${A} title="Missed runs" aside=${nt()&&
m}>
		<p class="inside">
			${o.more?"The first ":""}${a} ${i} did not take place: ${n}.${" "}
			<span class="muted">Back-fill only if that work is still needed.</span>
		</p>
	<//>`}var Nm=new Map([["ok",["Succeeded","good"]],["failed",["Failed","bad"]],["running",["Running","accent"]],["waiting",["Waiting","calm"]],["stopped",["Stopped","warn"]],["deleted",["Deleted","warn"]]]);
function Rm({cron:e,every:t,at:n,timezone:o}){return t?`every ${t.replace(/(?<=[hm])0[ms]/g,"")}`:e?`${e} (${o})`:`once, at ${n} (${o})`}var Am=e=>!!(e.failing_since||e.refused||e.uncomputable),xi=e=>Am(
e)||e.troubled_tasks>0;function Lm({schedule:e}){return e.paused?l`<${ie} tone="warn">Paused<//>`:Am(e)?l`<${ie} tone="bad">Failing<//>`:xi(e)&&l`<${ie} tone="bad">${B(e.troubled_tasks,"task")} in trouble<//>`}
function qm({schedule:{name:e,queue:t,paused:n},style:o}){return l`<${et} verb="Run now" of=${e} act=${async()=>{let{id:r}=await ke("POST",le("schedules",e,"run"));return{text:`Pushed the job of ${e}.`,
href:ot({queue:t,id:r})}}} style=${o??"primary"} />
		<${Ws} kind="schedules" name=${e} paused=${n} style=${o} />`}function Fm({upcoming:e,name:t}){let n=e?.schedules.find(r=>r.name===t);if(!e||!n)return null;let o=`${n.more?"At least ":""}${B(n.count,
"run")} in the next 24 hours`,s=[...n.quarters].map((r,a)=>r==="1"?`M${a} 0h1v1h-1z`:"").join("");return l`<svg class="day" viewBox="0 0 96 1" preserveAspectRatio="none" role="img" aria-label=${o}>
		<title>${o}</title>
		<path d=${s} />
	</svg>`}function Dm({upcoming:e}){let t=e?[32,64].map(n=>`${Ds(e.from+n*e.step)} ${Er()}`):[];return l`<span class="hours">${["Now",...t,"+24 h"].map(n=>l`<span>${n}</span>`)}</span>`}function Im({params:e}){
let t=D("schedules",Se),n=D("schedules/upcoming",je*4),o=Et(e),s=(t.data?.schedules??[]).filter(c=>as(c.name,e.match)).sort((c,f)=>Number(xi(f)||f.paused)-Number(xi(c)||c.paused)),a=[{title:"Schedule",
cell:c=>l`<div class="with-badge">
					<a class="row" href=${S("schedule",{name:c.name})}>${c.name}</a>
					<${Lm} schedule=${c} />
				</div>
				<p class="arguments">${Rm(c)}</p>`},{title:"Last run",style:"w8 large",cell:({last_run:c})=>{let[f,m]=Nm.get(c?.outcome??"")??[pe,"faint"];return l`<span class=${m}>${f}</span>
			${c&&l`<p class="muted"><${fe} at=${c.ended_at} /></p>`}`}},{title:"Next",style:"number w8",cell:c=>l`<${fe} at=${c.next_at} />`},{title:l`<${Dm} upcoming=${n.data} />`,style:"quarter medium",cell:c=>l`<${Fm} upcoming=${n.
data} name=${c.name} />`},nt()&&{title:"Actions",style:"buttons w11 medium",cell:c=>l`<${qm} schedule=${c} style="small" />`}],i=e.match?l`<${te} title="No schedule has such a name">Try a shorter part of it.<//>`:
l`<${te} title="No schedules yet">
			Add a <code>[[schedule]]</code> to pogod.toml, and run <code>pogod config reload</code>.
		<//>`;return l`<${de} title="Schedules"><${xt} label="Find a schedule" value=${e.match} /><//>
		<${A}>
			${!t.data&&l`<${ee} of=${t} />`}
			${t.data&&s.length===0&&i}
			${s.length>0&&l`
				<${_e} label="Schedules" columns=${a} rows=${s.slice(o,o+ut)}
					id=${c=>c.name} />
				<${Nt} from=${o} total=${s.length} />
			`}
		<//>
		<${ki} params=${e} />`}function Wm({params:e}){let{name:t=""}=e,n=D("schedules",Se),o=D(le("schedules",t,"history"),$e*2),s=D(`${le("schedules",t,"next")}?limit=5`,Se),r=D("schedules/upcoming",je*4),
a=is(),i=n.data?.schedules.find(b=>b.name===t),c=i&&l`<${Lm} schedule=${i} />`,f=l`<${de} title=${t} above=${["Schedules",S("schedules")]} badge=${c}>
		${i&&l`<${qm} schedule=${i} />`}
	<//>`;if(!i)return l`${f}<${ee} of=${n.data?o:n} />`;let m=o.data?.runs,h=[["Rule",l`<code>${Rm(i)}</code>`],["Queue",l`<a href=${S("jobs",{queue:i.queue})}>${i.queue}</a>`],["Fired",T(i.fired)],["Fa\
iled",i.failed>0&&T(i.failed)],["Failing since",i.failing_since&&Re(H(i.failing_since))],["Skipped",i.skipped>0&&`${T(i.skipped)}, because a run was not over`],["Missed",i.last_missed_at&&`${T(i.missed)}\
, the last ${Dn(i.last_missed_at)}: ${i.missed_reason}`]],p=s.data?.next.map(b=>[Re(H(b)),l`<${fe} at=${b} />`])??[];return l`${f}
		${(i.refused||i.uncomputable)&&l`<${Q} tone="bad">${he(i.refused||i.uncomputable)}<//>`}
		${i.paused&&l`<${Q} tone="warn"><b>This schedule is paused.</b> It starts no run.<//>`}
		<${Em} schedule=${i} />
		${i.tasks>0&&l`<${ki} schedule=${t} params=${e} />`}
		<div class="job">
			<${A} title="Runs">
				${!m&&l`<${ee} of=${o} />`}
				${m?.length===0&&l`<${te} title="It has not run yet">
					Its runs will show here, each with its output.
				<//>`}
				${!!m?.length&&l`<ol class="timeline">
					${m.map((b,y)=>l`
						<${p0} key=${b.job} run=${b} queue=${i.queue} nameOf=${a} open=${y===0} />
					`)}
				</ol>`}
			<//>
			<div class="stack">
				<${A} title="Details"><${Yt} rows=${h} /><//>
				<${A} title="The next 24 hours">
					<div class="inside">
						<${Fm} upcoming=${r.data} name=${t} />
						<${Dm} upcoming=${r.data} />
					</div>
					<${Yt} rows=${p} />
					${s.data?.next.length===0&&l`<${te} title="No further run">
						${i.paused&&"Resume the schedule, and it runs again."}
					<//>`}
				<//>
			</div>
		</div>`}function p0({run:e,queue:t,open:n,nameOf:o}){let[s,r]=Nm.get(e.outcome)??[e.outcome,"calm"],a=e.started_at??e.slot,i=[e.ended_at&&`after ${ve(e.duration_ms/1e3)}`,e.node&&`on ${o(e.node)}`,e.
attempts>1&&`at attempt ${e.attempts}`];return l`<li class="event-${r}">
		<header>
			<h3>
				<a class="row" href=${ot({queue:t,id:e.job})}>${s}</a>${" "}
				<span class="muted">${i.filter(Boolean).join(" ")}</span>
			</h3>
			${a&&l`<span class="muted">${Re(H(a))}</span>`}
		</header>
		${e.outcome!=="ok"&&l`<${No} text=${e.reason||e.cut_off} open=${n} />`}
		<${Zs} text=${e.output} open=${n} />
	</li>`}var Si=`pogod wanted ${location.pathname}`,h0=10*6e4;function $0(e){Oo(t=>t.setItem(Si,`${Date.now()} ${e}`))}function g0(){let[,e,t=""]=/^(\d+) (.*)$/.exec(Oo(n=>n.getItem(Si))??"")??[];return Oo(n=>n.
removeItem(Si)),Date.now()-Number(e)<h0?t:""}function Bm({address:{view:e,params:t},onDone:n}){let[o,s]=j({busy:!1,refusal:""});async function r(i){s({busy:!0,refusal:""});try{await Lc(i),await n();let c=g0();
e==="sign-in"&&ko(t.view?`#/${t.view}`:c||S(""))}catch(c){s({busy:!1,refusal:he(ct(c).message)})}}Fe(()=>{e!=="sign-in"&&$0(S(e,t))},[e,t]),Fe(()=>{e!=="sign-in"||!t.code||(ko(S("sign-in",{view:t.view})),
r({code:t.code}))},[t.code]);function a(i){i.preventDefault();let c=new FormData(i.target).get("token");o.busy||r({token:String(c).trim()})}return l`<main class="alone" aria-busy=${o.busy}>
		<img src=${pa} alt="" width="36" height="36" />
		<${de} title="Sign in to pogod" />
		<div role="alert">${o.refusal&&l`<${Q} tone="bad">${o.refusal}<//>`}</div>
		${Ge.tokens&&l`<form onSubmit=${a}>
			<label for="token">Token</label>
			<input id="token" name="token" type="password" autocomplete="current-password" placeholder="pogod_…"
				required autofocus />
			<button class="primary" aria-disabled=${o.busy}>Sign in</button>
		</form>`}
		<p class="muted">
			${Ge.tokens?"Or run ":"Run "}<code>pogod dashboard</code> on the node's machine.
			It prints a link that works once.
		</p>
		${!Ge.tokens&&l`<p class="muted">
			For a lasting way in, make a token with <code>pogod admin token</code>.
		</p>`}
		${Cr()&&!o.busy&&l`<p><a href=${S("")}>Go on as ${Ge.name}</a></p>`}
	</main>`}var Gn=(...e)=>Object.fromEntries(e.map(t=>[t,null]));function b0({view:e,params:t}){return new Map([["pages",Gn("since","route","match","order","from")],["jobs",sf],["queues",Gn("match","order","from")],
["names",Gn("match","order","from","range")],["name",Gn(t.name?"name":"queue","range")],["batches",Gn("match","from")],["schedules",Gn("match","from","task","tasks-from")],["workers",Gn("match","from",
"supervisors-from","range")],["locks",Gn("prefix","from")],["channels",Gn("app","match")]]).get(e)}function _0(e){let t=b0(e);if(!t)return;let n=new URLSearchParams(/\?(.*)$/.exec(location.hash)?.[1]);
for(let[o,s]of Object.entries(e.params)){if(!Object.hasOwn(t,o))return{name:o,why:`is none of ${Object.keys(t).join(", ")}`};if(n.getAll(o).length>1)return{name:o,why:"is given more than once"};if(s===
"")return{name:o,why:"is empty"};let r=t[o];if(r&&!r.includes(s))return{name:o,why:`must be ${r.join(" or ")}`}}}function Hm({address:e,children:t}){let n=_0(e);return n?l`<${de} title="Not understood" />
		<${A}><${te} title="This address has a filter that is not understood">
			<code><bdi>${n.name}</bdi></code> ${n.why}. Mend the address,${" "}
			<a href=${xe({[n.name]:""})}>leave this filter out</a>, or${" "}
			<a href=${S("")}>begin at the overview</a>.
		<//><//>`:t}var Ti=12;function bl({queues:e}){return l`${e.slice(0,Ti).map(t=>l`<a class="tag" href=${S("queue",{name:t})}>${t}</a>`)}
		${e.length>Ti&&l`<span class="muted">and ${B(e.length-Ti,"more queue")}</span>`}`}var w0=[{title:"Daemon",cell:({name:e})=>l`<bdi title=${e}>${e}</bdi>`},{title:"Last exit",style:"medium muted",cell:e=>e.last_exit?Vm(e):pe},{title:"State",style:"w7",cell:v0},{title:"Process",style:"\
number w6 small muted",cell:({pid:e})=>e||pe},{title:"Up",style:"number w6 small",cell:({started_at:e})=>e?st(e):pe},{title:"Restarts",style:"number w6",cell:({restarts:e})=>T(e)}];function jm({daemons:e=[]}){
return e.length>0&&l`<${A}>
		<${_e} label="Daemons" columns=${w0} rows=${e}
			id=${t=>t.name} />
	<//>`}function zm({nodes:e}){return e.flatMap(t=>{let n=e.length>1?` on ${Wn(t)}`:"";return(t.report?.daemons?.filter(s=>s.failing)??[]).map(s=>l`
			<${y0} key="${t.id} ${s.name}" daemon=${s} where=${n} />
		`)})}function y0({daemon:e,where:t}){let{name:n,last_output:o}=e;return l`<${A}>
		<${Q} tone="bad"><b>Daemon <bdi>${n}</bdi> keeps failing${t}.</b> Last exit ${Vm(e)}<//>
		${o&&l`<${To} label="Last output of ${n}${t}">${o}<//>`}
	<//>`}function v0({state:e,failing:t}){return t?l`<${ie} tone="bad">Failing<//>`:e==="running"?l`<${ie} tone="good">Running<//>`:l`<${ie} tone="warn">${e==="stopping"?"Stopping":"Waiting"}<//>`}function Vm({
last_exit:e,last_exit_at:t}){return l`<${fe} at=${t} />: ${e}`}var Ts=e=>e.max_processes>e.processes;function Um(e){return e?[...e.workers.map(t=>({...t,host:`worker/${t.name}`,title:`Worker ${t.name}`})),{...e.web,host:"pages",title:"Pages"},...e.pools.map(t=>({
...t,host:`pool/${t.name}`,title:`Pool ${t.name}`}))].filter(Ts):[]}function Gm({scaling:e,range:t}){let n=D(re("history/processes",{range:t}),t==="hour"?Se*2:je),{data:o}=n;return o?l`<div class="plots">
		${e.map(s=>l`<${k0} key=${s.host} of=${s} history=${o} />`)}
	</div>`:l`<div class="plots absent"><${ee} of=${n} /></div>`}function k0({of:{host:e,title:t,processes:n,max_processes:o},history:s}){let r=at(()=>{let i=s.hosts.find(({name:h})=>h===e);if(!i)return;
let c=$i(i.processes,i.processes.length),f=i.processes.map((h,p)=>s.from+p*s.step).slice(c),m=[{label:"Processes",colour:"accent",values:i.processes.slice(c),filled:!0},{label:"Busy",colour:"good",values:i.
busy.slice(c)},{label:"Least",colour:"faint",values:f.map(()=>n),dashed:!0},{label:"Most",colour:"faint",values:f.map(()=>o),dashed:!0}];return{times:f,lines:m}},[s,n,o]),a=i=>Number.isInteger(i)?String(
i):"";return r&&l`<${En} ...${r} title=${t} marks=${s.marks} format=${Xe} tick=${a} />`}function Jm({heard_at:e,free_jobs_after:t}){if(!t)return"Its jobs wait until their leases end, unless you free them.";let n=H(e)+t-Mt();return n>0?`Its jobs are freed in ${De(Math.ceil(n))} at the ear\
liest.`:`Its jobs are freed after ${De(t)} of silence.`}function Qm({running:e,processes:t,max_processes:n}){let o=B(e.length,"process","processes");return n>t?`${o}, of ${t} to ${n}`:e.length===t?o:`${o}\
, of ${t}`}function Oi({crashes:e,last_exit:t}){return`${B(e,"crash","crashes")}, ${e===1?"by":"the last by"} ${t}.`}var x0=new Map([["memory","memory is short"],["failures","its processes keep crashi\
ng"]]),Km=e=>`Jobs wait, but no process is added: ${x0.get(e)??e}.`;function Ym({stopping:e,job:t},{silent:n}){return n?"Unknown":e?"Stopping":t?"Running":"Idle"}function _l({silent:e,commands:t}){return e?
"Silent":t.some(({failing:n})=>n)?"Failing":t.some(({held:n})=>n==="memory")?"Short of memory":void 0}var wl="supervisors-from",Pi=20,S0=1e3,Mi=5,[T0,O0]=[3,50];function Zm(e){let t=Et({from:e[wl]}),[n,o]=j(!1),s=re("supervisors",{match:e.match,limit:Pi,offset:t||""}),r=D(n?"":s,$e),a=be(!1);return a.
current||=!!r.data?.total,r.problem?.status===404&&!a.current&&o(!0),{polled:r,from:t,seen:a.current}}function Xm({polled:e,from:t,seen:n,params:o,progressOf:s}){let{data:r,problem:a}=e;if(!r)return n&&
a&&l`<${A} title="Supervisors"><${ee} of=${e} /><//>`;if(r.total===0)return null;let i=r.total<=T0&&r.supervisors.flatMap(ep).length<=O0;return l`<${A} title="Supervisors" aside=${T(r.total)}>
		${r.total>Pi&&l`<${M0} match=${o.match} />`}
		${r.supervisors.map(c=>l`
			<${P0} key=${c.name} of=${c} open=${i}
				isAlone=${r.total===1} progressOf=${s} />
		`)}
		<${Nt} from=${t} total=${r.total} param=${wl} size=${Pi} />
	<//>`}var ep=({commands:e})=>e.flatMap(({running:t})=>t);function M0({match:e}){let{data:t}=D(re("supervisors",{match:e,limit:S0}),je),n=t?.supervisors.filter(_l)??[];return n.length>0&&l`<${Q} tone="warn">
		<b>${B(n.length,"supervisor needs","supervisors need")} attention.</b>
		${n.slice(0,Mi).map(o=>l`<p>
			${_l(o)}:${" "}
			<a href=${S("workers",{match:o.name})}><bdi>${o.name}</bdi></a>
		</p>`)}
		${n.length>Mi&&l`<p>And ${T(n.length-Mi)} more.</p>`}
	<//>`}function P0({of:e,open:t,isAlone:n,progressOf:o}){let[s,r]=j(t);Fe(()=>{n&&r(!0)},[n]);let{name:a,silent:i,commands:c}=e,f=ep(e),m=_l(e);return l`<details class="supervisor" open=${s} onToggle=${({
currentTarget:p})=>r(p.open)}>
		<summary>
			<span class="aside">${f.filter(({job:p})=>p).length} of ${f.length} busy</span>
			<b><bdi>${a}</bdi></b>${" "}
			${m&&l`<${ie} tone=${m==="Short of memory"?"warn":"bad"}>${m}<//>`}
		</summary>
		${s&&l`
			${i&&l`<${Q} tone="bad">
				<b>No node has heard of it for ${st(e.heard_at)}.</b> ${Jm(e)}
			<//>`}
			${c.length===0&&l`<p class="inside muted">
				It is known only from its jobs, which are among those of the remote workers.
			</p>`}
			${c.map(p=>l`
				<${C0} key=${p.name} command=${p} supervisor=${e} progressOf=${o} />
			`)}
		`}
	</details>`}function C0(e){let{name:t,queues:n,held:o,failing:s,crashes:r,running:a}=e.command;return l`<div class="command">
		<header>
			<h3><bdi>${t}</bdi></h3>
			<div class="tags"><${bl} queues=${n} /></div>
			<span class="aside">${Qm(e.command)}</span>
		</header>
		${s&&l`<${Q} tone="bad">
			<b>It keeps crashing.</b> ${Oi(e.command)} The supervisor’s log says why.
		<//>`}
		${o&&l`<${Q} tone="warn">${Km(o)}<//>`}
		${!s&&r>0&&l`<p class="inside muted">${Oi(e.command)}</p>`}
		${a.length>0&&l`<${E0} ...${e} />`}
	</div>`}function E0({command:e,supervisor:t,progressOf:n}){let o=[{title:"Process",style:"w7 muted",cell:({name:s,pid:r,started_at:a})=>l`<span title=${s}>${r}</span><p>up ${st(a)}</p>`},{title:"Stat\
e",style:"w6",cell:s=>Ym(s,t)},{title:"Job",cell:s=>l`<${N0} process=${s} progressOf=${n} />`},{title:"Running",style:"number w7 small",cell:({job:s})=>s&&st(s.since)}];return l`<${_e} label="Processes of ${e.
name} under ${t.name}" columns=${o}
		rows=${e.running} id=${s=>s.name} />`}function N0({process:{job:e,job_count:t},progressOf:n}){return e&&l`<a href=${ot(e)}>${e.name?l`<${kt} name=${e.name} />`:e.id}</a>
		<p class="muted">
			of ${e.queue}${e.attempt>1&&`, attempt ${e.attempt}`}
			${t>1&&`, and ${B(t-1,"more job")}`}
		</p>
		<${Pn} of=${n(e)} running />`}function op({params:e,overview:t}){let n=D("nodes",$e),o=n.data?.nodes,s=Um(o?.find(m=>m.self)?.report),r=Br(t.jobs.reserved>0),a=Vn(e),i=Zm(e),c=Io(t)>0||i.seen||!!e.match,f=c?o?.filter(m=>!R0(m)):o;
return l`<${de} title="Workers">
			${c&&l`
				<${xt} label="Find a remote worker" page=${["from",wl]} value=${e.match} />
			`}
			${s.length>0&&l`<${Un} range=${a} />`}
		<//>
		${o&&l`<${zm} nodes=${o} />`}
		<${Xm} ...${i} params=${e} progressOf=${r} />
		${c&&l`<${vm} params=${e} progressOf=${r} />`}
		${!o&&l`<${ee} of=${n} />`}
		${f?.map(m=>l`
			${t.nodes.total>1&&l`<h2 class="part">${Wn(m)}</h2>`}
			${m.self&&s.length>0&&l`<${Gm} scaling=${s} range=${a} />`}
			<${A0} key=${m.id} node=${m} withRemote=${c} progressOf=${r} />
		`)}`}var R0=({report:e})=>!!e&&!e.web.mode&&!e.daemons&&e.workers.length+e.pools.length===0;function A0({node:e,withRemote:t,progressOf:n}){let{report:o}=e;if(!o)return l`<${Q} tone=${e.up?"warn":"b\
ad"}>
			${e.up?he(e.error):`Node ${Wn(e)} is down.`}
		<//>`;let s=o.workers.filter(c=>c.processes>0),r=s.filter(tp),a=s.filter(c=>!tp(c)),i=o.workers.filter(c=>c.processes===0).flatMap(c=>c.list);return l`
		${r.length===0&&!t&&l`<${A}>
			<${te} title="No workers here">
				${o.web.mode?l`Add a <code>[[worker]]</code> with a script and its queues to pogod.toml,
						and run <code>pogod config reload</code>. Or start a remote worker.`:l`Start a remote worker, with <code>POGOD_URL</code> and <code>POGOD_TOKEN</code>.`}
			<//>
		<//>`}
		<${np} workers=${r} progressOf=${n} />
		<${I0} report=${o} />
		<${np} workers=${a} progressOf=${n} />
		<${jm} daemons=${o.daemons} />
		${i.length>0&&l`<${A} title="Runs of schedules, and other processes">
			<${sp} label="Other processes" list=${i} progressOf=${n} />
		<//>`}
	`}var tp=({kind:e,sweeper:t})=>e!=="schedule"&&!t;function np({workers:e,progressOf:t}){return l`<div class="workers">
		${e.map(n=>l`<${q0} key=${n.name} worker=${n} progressOf=${t} />`)}
	</div>`}var L0=new Map([["waiting","Free"],["starting","Starting"],["draining","Stopping"],["running","Busy"]]);function sp({label:e,list:t,progressOf:n}){return l`<${_e} label=${e} columns=${[{title:"\
Process",style:"w6 muted",cell:({pid:r})=>r||pe},{title:"Job",style:"work",cell:({job:r,state:a})=>r?l`<div class="with-badge">
					<a class="row" href=${ot(r)}>
						${r.name?l`<${kt} name=${r.name} />`:`${r.id} of ${r.queue}`}
					</a>
					${r.attempt>1&&l`<${ie} tone="warn">Attempt ${r.attempt}<//>`}
				</div>
				<${Pn} of=${n(r)} running />`:l`<span class="muted">${L0.get(a)??a}</span>`},{title:"Running",style:"number w6",cell:({job:r})=>r&&st(r.since)},{title:"Stack",style:"buttons to-stack",cell:({job:r})=>r&&
l`<a aria-label="Stack of job ${r.id}"
				href=${S("job",{queue:r.queue,id:r.id,stack:"1"})}>Stack</a>`}]} rows=${t} id=${r=>`${r.pid} ${t.indexOf(r)}`} />`}function q0({worker:e,progressOf:t}){let n=e.schedule?`Schedule ${e.schedule}`:e.
name,o=l`${n} ${e.stalled&&l`<${ie} tone="bad">Stalled<//>`}`,s=Math.max(e.processes,e.list.length),r=Ts(e)?` \xB7 ${rp(e)} processes`:"";return l`<${A} title=${o} aside="${e.running} of ${s} busy${r}">
		<div class="tags inside"><${F0} worker=${e} /></div>
		<${sp} label="Processes of ${e.name}" list=${e.list} progressOf=${t} />
		${e.last_error&&l`
			<footer class=${e.stalled?"stalled":"last-error"} title=${e.last_error}>
				<p>Last error <${fe} at=${e.last_error_at} />: ${Kt(e.last_error)}</p>
			</footer>
		`}
	<//>`}function F0({worker:{schedule:e,sweeper:t,queues:n}}){return t?l`<span class="muted">It sweeps the outbox, and takes no job.</span>`:e?l`<a class="tag" href=${S("schedule",{name:e})}>Its runs</a>`:
l`<${bl} queues=${n} />`}var rp=e=>Ts(e)?`${e.processes} to ${e.max_processes}`:`${e.processes}`,D0=e=>Ts(e)?e.current_processes:e.processes;function I0({report:{web:e,pools:t}}){let n={...e,name:`Pag\
es, in ${e.mode} mode`,running:e.busy,queued:e.waiting,done:e.requests,failed:e.failures??null},o=[...e.mode?[n]:[],...t.map(r=>({...r,name:`Pool ${r.name}`}))],s=[{title:"Pages and pools",cell:r=>r.name},
{title:"Busy",style:"number w6",cell:r=>`${r.running} of ${D0(r)}`},o.some(Ts)&&{title:"Processes",style:"number w7 small",cell:rp},{title:"Waiting",style:"number w6",cell:r=>T(r.queued)},{title:"Serv\
ed",style:"number w8 small",cell:r=>T(r.done)},{title:"Failed",style:"number w6 small",cell:({failed:r})=>r===null?pe:T(r)}];return o.length>0&&l`<${A}>
		<${_e} label="Pages and pools" columns=${s} rows=${o}
			id=${r=>r.name} />
	<//>`}var W0=new Map([["",[Cm,""]],["pages",[pm,"pages","route"]],["queues",[Ud,"queues"]],["queue",[Jd,"queues","name"]],["jobs",[Yd,"jobs"]],["job",[Uu,"jobs","queue","id","step"]],["names",[am,"names"]],
["name",[im,"names","name","queue"]],["batches",[eu,"batches"]],["schedules",[Im,"schedules"]],["schedule",[Wm,"schedules","name"]],["scheduled-task",[Tm,"schedules","id"]],["locks",[em,"locks"]],["wo\
rkers",[op,"workers"]],["channels",[ou,"channels"]],["cluster",[tu,"cluster"]]]);function B0(){let e=Fc(),[t,n]=j({}),o=be(!1);async function s(){if(!o.current){o.current=!0;try{n({data:await ra()})}catch(r){
let a=ct(r);n(i=>({data:[401,403].includes(a.status)?void 0:i.data,problem:a})),setTimeout(s,Se)}o.current=!1}}return Fe(()=>{s(),vo.addEventListener("refused",s),addEventListener("storage",s)},[]),t.
data?!Cr()||e.view==="sign-in"?l`<${Bm} address=${e} onDone=${s} />`:l`<${H0} address=${e} onSignOut=${s} />`:l`<main class="alone" aria-busy=${!t.problem}><${ee} of=${t} /></main>`}function H0({address:e,
onSignOut:t}){let{view:n,params:o}=e,s=D("overview",$e),{data:r,problem:a}=s;Fe(()=>r&&Ic(r.at),[r]),jc(),z0();let[i,c,...f]=W0.get(n)??[V0,"none"],m=JSON.stringify([n,f.map(y=>o[y])]),h=Hc(e,m),p=r&&
!a&&!r.nodes.leader&&n!==""&&n!=="cluster",b=r?l`<${j0} key=${m}>
			<${Hm} address=${{view:n,params:o}}><${i} params=${o} overview=${r} /><//>
		<//>`:l`<${ee} of=${s} />`;return l`<button class="skip" onClick=${()=>h.current?.focus()}>Skip to the content</button>
		<${Kc} entry=${c} overview=${r} away=${!!a} onSignOut=${t} />
		<main ref=${h} tabindex="-1">
			<div role="alert">
				${r&&a&&l`<${Q} tone="bad">
					<b>${he(a.message)}</b> What you see may be old. This page keeps trying.
				<//>`}
				${p&&l`<${Q} tone="bad">
					<b>The cluster has no leader.</b> Nothing can change, and what you see may be old.
				<//>`}
			</div>
			${b}
		</main>
		<${Jc} />`}function j0({children:e}){let[t]=Ec(n=>reportError(n));return t?l`<${Q} tone="bad">
		<b>This view cannot be drawn.</b> If pogod was upgraded, reload the page.
		Otherwise this is a bug: ${String(t)}
	<//>`:e}function z0(){Ct(()=>{let e=()=>document.querySelector("main input[type=search]");function t(n){if(!(n.key!=="/"||n.ctrlKey||n.metaKey)&&!document.querySelector("input:focus, dialog[open]")){
if(n.preventDefault(),e())return e()?.focus();addEventListener("hashchange",()=>setTimeout(()=>e()?.focus()),{once:!0}),to(S("jobs"))}}return addEventListener("keydown",t),()=>removeEventListener("key\
down",t)},[])}function V0(){return l`<${de} title="Not found" />
		<${A}><${te} title="No view has this address">Begin at <a href=${S("")}>the overview</a>.<//><//>`}document.body.replaceChildren();yc(l`<${B0} />`,document.body);
